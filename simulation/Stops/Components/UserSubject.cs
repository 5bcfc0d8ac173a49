using System.Reflection;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;

namespace SimGraph.Simulation.Stops.Components;

/// <summary>The component of a <see cref="StopTest"/>, with its clients and peers. It is not strict.</summary>
internal sealed class UserSubject<T> : StopSubject
    where T : notnull
{
    /// <summary>Counts the plans in which a fault has ended the component, so that its stop was not checked.</summary>
    public const string Failed = "ended by the fault";

    /// <summary>Counts the calls that have returned without an exception.</summary>
    public const string Succeeded = "successful calls";

    // What a stop gets after its token has been cancelled.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(2);

    /// <param name="create">Creates the component.</param>
    /// <param name="options">The options of the test.</param>
    /// <param name="code">The assembly of the test.</param>
    /// <exception cref="ArgumentException">An option is invalid, or nothing stops the component.</exception>
    public UserSubject(Func<IPlatform, Task<T>> create, StopTestOptions<T> options, Assembly code)
    {
        options.Validate();
        (CreateAsync, Options, Code) = (create, options, code);
        Lifecycle = Lifecycle.Of(typeof(T), Untyped(options.Start), Untyped(options.Run), Untyped(options.Stop));
        if (Lifecycle is { Run: null, Stop: null })
        {
            throw new ArgumentException(
                $"{Name} has no method StopAsync, RunAsync or DisposeAsync: set the option Stop or Run", nameof(options));
        }
    }

    public Func<IPlatform, Task<T>> CreateAsync { get; }

    public StopTestOptions<T> Options { get; }

    public Assembly Code { get; }

    public Lifecycle Lifecycle { get; }

    public override string Name => IsProgram ? "the program" : typeof(T).Name.Split('`')[0];

    public override string MachineName => Options.Machine;

    public override TimeSpan Bound => Options.StopLimit + Grace;

    public override TimeSpan BoundWithoutFault => Bound;

    public override TimeSpan TimeMax => TimeSpan.MaxValue;

    public override IReadOnlyList<string> States => [];

    // A component whose start fails is never stopped, so the faults of a start would check nothing.
    public override IReadOnlyList<StopFault> Faults =>
    [
        .. Options.Client is null && Options.Peers.Count == 0 ? [] : NetworkFaults.Append(StopFault.FailedAccept),
        .. DiskFaults.Where(static fault => fault != StopFault.FailedStart),
    ];

    /// <summary>Whether the component is a function, which has no object other than its platform.</summary>
    public bool IsProgram => typeof(T) == typeof(IPlatform);

    public bool HasCalls => Options.Call is not null || Options.Client is not null;

    public override Task PrepareAsync(StopLab lab)
    {
        lab.Machine.ExpectsTaskFailure = exception => lab.IsDisturbed && Failures.IsOfInputOrOutput(exception);
        lab.World.Count(Failed, 0);
        if (HasCalls)
        {
            CountSuccess(lab.World, 0);
        }

        foreach (StopPeer peer in Options.Peers)
        {
            Machine machine = lab.BootPeer(peer.Machine, peer.Program);
            machine.ExpectsFailure = machine.ExpectsTaskFailure = Failures.IsOfEnvironment;
        }

        for (int client = 1; Options.Client is not null && client <= lab.Plan.Callers; client++)
        {
            lab.BootPeer(StopTestOptions<T>.ClientPrefix + client, (platform, stop) => RequestAsync(lab, platform, stop));
        }

        return Task.CompletedTask;
    }

    public override StopComponent Create(StopLab lab, IPlatform platform) => new UserComponent<T>(this, lab, platform);

    /// <summary>Makes one call. It may fail as calls do when their component is stopping or cannot be reached.</summary>
    public async Task TryCallAsync(World world, Func<Task> call)
    {
        try
        {
            await call();
            CountSuccess(world, 1);
        }
        catch (Exception exception) when (
            Failures.IsOfEnvironment(exception) || exception is InvalidOperationException || IsOwn(exception.GetType().Assembly))
        {
            world.Count("failed calls");
        }
    }

    private static Func<object, CancellationToken, Task>? Untyped(Func<T, CancellationToken, Task>? step) =>
        step is null ? null : (instance, token) => step((T)instance, token);

    private void CountSuccess(World world, int calls)
    {
        world.Count(Succeeded, calls);
        world.Count(
            Premises.Prefix + "no call has succeeded, so the stop has met no work. Each call of Call or Client must make one request and "
                + $"return, and the component's machine is '{MachineName}'",
            calls);
    }

    private bool IsOwn(Assembly assembly) => assembly == Code || (assembly == typeof(T).Assembly && !IsProgram);

    private async Task RequestAsync(StopLab lab, IPlatform platform, CancellationToken stop)
    {
        while (lab.Now <= lab.RestFrom)
        {
            await platform.Clock.DelayAsync(lab.NextPause(), stop);
            await TryCallAsync(lab.World, () => Options.Client!(platform, stop));
        }

        await StopLab.UntilStoppedAsync(stop);
    }
}
