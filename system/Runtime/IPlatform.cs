// The only object through which a process accesses anything outside its own memory. Every component takes it, or one of its members, in its
// constructor. Production provides real clocks, sockets, files and pool threads; the simulator provides virtual ones. Code in system/ must
// not reach the outside in any other way, and BannedSymbols.txt makes that a build error.

using Microsoft.Extensions.Logging;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Randomness;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Runtime;

/// <summary>Everything outside a process's own memory: time, network, messages, disk, tasks, randomness, probes and logs.</summary>
public interface IPlatform
{
    /// <summary>The machine's name, for logs and traces.</summary>
    string MachineName { get; }

    /// <summary>
    /// Wall clock (<see cref="TimeProvider.GetUtcNow"/>) and monotonic clock (<see cref="TimeProvider.GetTimestamp"/>); the two may
    /// disagree.
    /// </summary>
    TimeProvider Clock { get; }

    /// <summary>Byte-stream connections between machines.</summary>
    INetwork Network { get; }

    /// <summary>Message sockets between machines.</summary>
    IMessageSockets Messaging { get; }

    /// <summary>The machine's files.</summary>
    IDisk Disk { get; }

    /// <summary>
    /// Starts the bodies of <see cref="TaskScope"/> tasks. Components use a <see cref="TaskScope"/>, never this directly.
    /// </summary>
    ITaskHost Tasks { get; }

    /// <summary>Named streams of random numbers.</summary>
    IRandomSource Random { get; }

    /// <summary>Assertions and fault injection points that a simulation observes.</summary>
    IProbes Probes { get; }

    /// <summary>Creates loggers.</summary>
    ILoggerFactory Logging { get; }

    /// <summary>Resolves host names.</summary>
    INameResolver Names { get; }
}
