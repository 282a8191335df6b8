/** Real BGP routers on the lab's segment, what they have received, and a client behind them. One thread for each. */
@NullMarked
package dev.metallbj.lab.router;

import org.jspecify.annotations.NullMarked;
