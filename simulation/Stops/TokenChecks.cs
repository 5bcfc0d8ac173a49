using SimGraph.Runtime.Probes;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Stops;

/// <summary>Fails a wait that has lost its token when it is called. It changes nothing else in a run.</summary>
internal class TokenChecks(Machine machine) : IStopObserver
{
    protected Machine Machine => machine;

    protected string CurrentTask => machine.World.Scheduler.Current?.Path ?? "a timer";

    /// <summary>Observes the machines that require stop tokens, which are those that run the database.</summary>
    public static IStopObserver? OfStrict(Machine machine) => machine.Options.RequiresStopTokens ? new TokenChecks(machine) : null;

    public void WaitsWithoutToken(string wait) => machine.World.Fail(
        ViolationClass.Liveness, "stop.token-lost",
        $"task {CurrentTask} waits for {wait} with a token that can never be cancelled; if that is meant, pass Uninterrupted.Token\n"
            + CallSites.Capture());

    public virtual IDisposable? BeginLease(string what, CancellationToken expiry) => null;

    public virtual Task ProlongAsync(object stopped) => Task.CompletedTask;
}
