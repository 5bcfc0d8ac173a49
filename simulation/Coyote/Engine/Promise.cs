// A promise is a liveness property: something that must happen eventually. An assertion at the end of a scenario cannot check that, because
// work that spins forever never reaches it and shows up only as a cut-off schedule without a trace. Coyote's monitor counts the steps for
// which a promise is open. Too many steps on a fair schedule, or a promise still open at the end, is an ordinary failure.

using Microsoft.Coyote.Specifications;
using Monitor = Microsoft.Coyote.Specifications.Monitor;

namespace SimGraph.Coyote.Engine;

/// <summary>Monitors promises of one kind. It is hot while more have been made than kept.</summary>
internal abstract class Promise : Monitor
{
    private int _open;

    internal static void Make<T>()
        where T : Promise
    {
        Specification.RegisterMonitor<T>();
        Specification.Monitor<T>(new Made());
    }

    internal static void Keep<T>()
        where T : Promise => Specification.Monitor<T>(new Kept());

    /// <summary>Promises that the task completes.</summary>
    internal static async Task EndsAsync<T>(Task task)
        where T : Promise
    {
        Make<T>();
        await task;
        Keep<T>();
    }

    private void Open()
    {
        _open++;
        RaiseGotoStateEvent<Waiting>();
    }

    private void Close()
    {
        _open--;
        if (_open == 0)
        {
            RaiseGotoStateEvent<Idle>();
        }
    }

    private sealed class Made : Event;

    private sealed class Kept : Event;

    [Start]
    [Cold]
    [OnEventDoAction(typeof(Made), nameof(Open))]
    private sealed class Idle : State;

    [Hot]
    [OnEventDoAction(typeof(Made), nameof(Open))]
    [OnEventDoAction(typeof(Kept), nameof(Close))]
    private sealed class Waiting : State;
}
