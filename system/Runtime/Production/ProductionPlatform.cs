// Combines the production implementations: the real clock, pool threads, system entropy, and the given network and disk.

using Microsoft.Extensions.Logging;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Randomness;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Runtime.Production;

/// <summary>The <see cref="IPlatform"/> of a real process.</summary>
public sealed class ProductionPlatform : IPlatform
{
    /// <param name="machineName">Name for logs; <see cref="Environment.MachineName"/> is the usual one.</param>
    /// <param name="network">The network implementation.</param>
    /// <param name="disk">The disk implementation.</param>
    /// <param name="logging">The logger factory. The caller owns and disposes it.</param>
    /// <param name="messaging">The message socket implementation, owned by the caller; null for none.</param>
    public ProductionPlatform(string machineName, INetwork network, IDisk disk, ILoggerFactory logging, IMessageSockets? messaging = null)
    {
        ArgumentException.ThrowIfNullOrEmpty(machineName);
        ArgumentNullException.ThrowIfNull(network);
        ArgumentNullException.ThrowIfNull(disk);
        ArgumentNullException.ThrowIfNull(logging);
        MachineName = machineName;
        Network = network;
        Disk = disk;
        Logging = logging;
        Messaging = messaging ?? new NoMessageSockets();
        Pool = new PoolTaskHost(Clock, logging.CreateLogger<PoolTaskHost>());
    }

    /// <inheritdoc/>
    public string MachineName { get; }

    /// <summary>
    /// The real clock. Its monotonic time keeps counting while the machine is suspended; timers fire late after a suspension.
    /// </summary>
    public TimeProvider Clock { get; } = new BootTimeClock();

    /// <inheritdoc/>
    public INetwork Network { get; }

    /// <inheritdoc/>
    public IMessageSockets Messaging { get; }

    /// <inheritdoc/>
    public IDisk Disk { get; }

    /// <inheritdoc/>
    public ITaskHost Tasks => Pool;

    /// <summary>The same object as <see cref="Tasks"/>, with access to the live tasks.</summary>
    public PoolTaskHost Pool { get; }

    /// <inheritdoc/>
    public IRandomSource Random { get; } = new SystemRandomSource();

    /// <inheritdoc/>
    public IProbes Probes { get; } = new NoProbes();

    /// <inheritdoc/>
    public ILoggerFactory Logging { get; }

    /// <inheritdoc/>
    public INameResolver Names { get; } = new DnsNameResolver();
}
