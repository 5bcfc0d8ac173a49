using Microsoft.Coyote.Specifications;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Randomness;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Coyote.Platform;

/// <summary>One machine of a scenario. It is entirely in memory, and Coyote controls every wait. Create it inside the scenario.</summary>
internal sealed class CoyotePlatform(
    string name, TimeProvider clock, CoyoteNetwork network, CoyoteSockets? sockets = null, IProbes? probes = null) : IPlatform
{
    private readonly CoyoteTaskHost _tasks = new(clock);

    public string MachineName => name;

    public TimeProvider Clock => clock;

    public INetwork Network => network;

    public IMessageSockets Messaging { get; } = sockets is null ? new NoMessageSockets() : sockets;

    public IDisk Disk => Files;

    public ITaskHost Tasks => _tasks;

    public IRandomSource Random { get; } = new CoyoteRandom();

    public IProbes Probes { get; } = probes ?? new NoProbes();

    public ILoggerFactory Logging => NullLoggerFactory.Instance;

    public INameResolver Names { get; } = new CoyoteNames();

    /// <summary>The machine's files; they persist when a component is stopped and reopened.</summary>
    internal CoyoteDisk Files { get; } = new();

    internal IEnumerable<ScopedTask> Alive => _tasks.Alive;

    /// <summary>Asserts that this machine has no running task and no open file.</summary>
    internal void AssertStopped()
    {
        Specification.Assert(!Alive.Any(), "tasks outlive the stop of {0}: {1}", name, string.Join(", ", Alive));
        Specification.Assert(Files.OpenFiles == 0, "a file is open after the stop of {0}", name);
    }

    /// <summary>Resolves every name to itself.</summary>
    private sealed class CoyoteNames : INameResolver
    {
        public ValueTask<IReadOnlyList<string>> ResolveAsync(string name, CancellationToken cancellationToken) =>
            ValueTask.FromResult<IReadOnlyList<string>>([name]);
    }
}
