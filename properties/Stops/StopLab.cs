using SimGraph.Properties;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Stops;

/// <summary>The world of one stop: the component's machine, its peers, and the injected fault.</summary>
internal sealed class StopLab(World world, IPlatform harness, StopPlan plan)
{
    /// <summary>The scope of the tasks that use the component.</summary>
    public const string Operations = "operations";

    /// <summary>The scope of the task that starts it.</summary>
    public const string Starter = "starter";

    /// <summary>The task that stops it.</summary>
    public const string Main = "main";

    private const int CallsOfStart = 6;
    private static readonly TimeSpan SlowCall = TimeSpan.FromMilliseconds(30);
    private static readonly TimeSpan ClogTime = TimeSpan.FromHours(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(5);

    private static readonly DiskFaultKind[] FailuresOfStart =
    [
        DiskFaultKind.MetadataError, DiskFaultKind.WriteError, DiskFaultKind.FailedFlush, DiskFaultKind.FailedDirectoryFlush,
        DiskFaultKind.ReadError,
    ];

    // One task calls the stop several times concurrently, so it may be resumed during a change of the disk.
    private static readonly MachineOptions Strict = StrictMachines.Options with { ChangesAreAwaited = false };

    private readonly List<Machine> _peers = [];
    private Machine? _machine;

    /// <summary>
    /// The token of a caller that never cancels, so that only the stop can end its call. Unlike <see cref="CancellationToken.None"/>, it
    /// can be told from a token that the component has lost.
    /// </summary>
    public static CancellationToken Uncancelled => new CancellationTokenSource().Token;

    public World World => world;

    public StopPlan Plan => plan;

    /// <summary>The machine of the component.</summary>
    public Machine Machine => _machine ?? throw new InvalidOperationException("the machine has not been added yet");

    public StopPathChecks Paths => field ??= new StopPathChecks(this, Machine);

    public IReadOnlyList<Machine> Peers => _peers;

    public TimeSpan Now => world.Now;

    /// <summary>Starts a stopwatch. It leaves out the delays of <see cref="StopPathChecks"/>, also one that has begun already.</summary>
    public Func<TimeSpan> TimeStop()
    {
        TimeSpan begun = Now;
        TimeSpan closing = plan.HasSlowInnerStops ? StopPathChecks.SlowClosing : TimeSpan.Zero;
        return () => Now - begun - Paths.AddedTime - closing;
    }

    /// <summary>
    /// Adds the component's machine. Its strict checks notice a lost token or a missing await at the call, wherever the stop falls.
    /// </summary>
    public Machine AddMachine(string name)
    {
        _machine = world.AddMachine(name, Strict);
        _machine.StopObserver = Paths;
        if (plan.Fault == StopFault.FailedStart)
        {
            DiskFaultKind kind = FailuresOfStart[plan.Seed / 2 % FailuresOfStart.Length];
            _machine.Disk.FailAt(kind, nth: 1 + (plan.Seed / 10 % CallsOfStart));
        }

        if (plan.Fault == StopFault.TakenPorts)
        {
            world.Network.HostOf(_machine).IsTaken = port => Seeds.Derive((ulong)plan.Seed, (ulong)port) % 2 == 0;
        }

        return _machine;
    }

    /// <summary>Boots a peer with a program that runs until it is stopped. Its stop paths are checked too.</summary>
    public Machine BootPeer(string name, Func<IPlatform, CancellationToken, Task> program)
    {
        Machine peer = world.AddMachine(name, Strict);
        var paths = new StopPathChecks(this, peer);
        peer.StopObserver = paths;
        _peers.Add(peer);
        peer.Boot(async (platform, stop) =>
        {
            using CancellationTokenRegistration stopping = stop.Register(() => paths.Phase = StopPhase.Stopping);
            await program(platform, stop);
            paths.RequireAllReleased();
        });
        return peer;
    }

    public Task DelayAsync(TimeSpan delay) => harness.Clock.DelayAsync(delay, Uncancelled);

    /// <summary>Waits until the condition holds, or the time is up.</summary>
    public static async Task WaitUntilAsync(IPlatform platform, Func<bool> condition, TimeSpan limit)
    {
        for (TimeSpan waited = TimeSpan.Zero; waited < limit && !condition(); waited += PollInterval)
        {
            await platform.Clock.DelayAsync(PollInterval, Uncancelled);
        }
    }

    /// <summary>Waits until the disk of the component has carried out this many further calls.</summary>
    public Task WaitForDiskCallsAsync(int calls)
    {
        var reached = new TaskCompletionSource();
        Machine.Disk.OperationLanding = () =>
        {
            if (--calls == 0)
            {
                reached.SetResult();
            }
        };
        return reached.Task;
    }

    /// <summary>Ends the run unless the condition holds. The name tells shrinking one broken promise from another.</summary>
    public void Require(bool condition, string name, string message)
    {
        if (!condition)
        {
            world.Fail(ViolationClass.Safety, name, message);
        }
    }

    /// <summary>Opens the stored data once for each kind of disk failure, which is injected into one of the first calls.</summary>
    public async Task ReopenWithFailuresAsync(Func<Task> reopen)
    {
        foreach (DiskFaultKind kind in FailuresOfStart)
        {
            Machine.Disk.FailAt(kind, Machine.Disk.OpportunitiesOf(kind) + 1 + (plan.Seed / 2 % CallsOfStart));

            // The outcome does not matter, only what the attempt leaves open.
            await Record.ExceptionAsync(reopen);
            Machine.Disk.Heal();
        }
    }

    /// <summary>Injects the plan's fault.</summary>
    public void Disturb()
    {
        switch (plan.Fault)
        {
            case StopFault.Partition:
                world.Network.CutAll(Machine);
                break;
            case StopFault.Mute:
                ForEachPeer(peer => world.Network.Partition(Machine, peer, PartitionDirection.FirstToSecond));
                break;
            case StopFault.SilentPeers:
                ForEachPeer(peer => peer.Pause());
                break;
            case StopFault.DeadPeers:
                ForEachPeer(peer => peer.Crash());
                break;
            case StopFault.SlowLinks:
                ForEachPeer(peer => world.Network.Slow(Machine, peer, 4096, ClogTime));
                break;
            case StopFault.BadNetwork:
                world.Network.FaultOptions = NetworkFaultOptions.Brutal;
                break;
            case StopFault.FailedAccept:
                Array.ForEach(world.Network.HostOf(Machine).SnapshotListeners(), static listener => listener.FailAccept());
                break;
            default:
                DisturbDisk(Machine.Disk);
                break;
        }
    }

    /// <summary>Heals the network and stops all peers.</summary>
    public async Task EndAsync()
    {
        world.Network.FaultOptions = NetworkFaultOptions.None;
        world.Network.HealAll();
        ForEachPeer(peer => peer.Resume());
        foreach (Machine peer in _peers)
        {
            await peer.StopAsync(TimeSpan.FromMinutes(2));
        }
    }

    /// <summary>Waits until a stop is requested.</summary>
    public static async Task UntilStoppedAsync(CancellationToken stop) => await Worlds.UntilStoppedAsync(stop);

    private void DisturbDisk(SimulatedDisk disk)
    {
        switch (plan.Fault)
        {
            case StopFault.SlowDisk:
                DiskLatency slow = DiskLatency.Around(SlowCall);
                disk.Faults = disk.Faults with { Read = slow, Write = slow, Flush = slow, Metadata = slow };
                break;
            case StopFault.HungDisk:
                disk.StallFor(plan.HungTime);
                break;
            case StopFault.FailedFlush:
                disk.FailNext(DiskFaultKind.FailedFlush);
                break;
            case StopFault.FailedWrite:
                disk.FailNext(DiskFaultKind.WriteError);
                break;
            case StopFault.FullDisk:
                disk.FillFor(ClogTime);
                break;
        }
    }

    private void ForEachPeer(Action<Machine> action)
    {
        foreach (Machine peer in _peers)
        {
            action(peer);
        }
    }
}
