// Work that spins forever never reaches an assertion, and would show up only as a cut-off schedule without a trace. Coyote counts the steps
// for which a monitor is hot, and too many of them are an ordinary failure.

using Microsoft.Coyote.Specifications;
using Monitor = Microsoft.Coyote.Specifications.Monitor;

namespace SimGraph.Coyote.Engine;

/// <summary>The function of a test eventually returns.</summary>
internal sealed class TestEnds : Monitor
{
    internal static void Expect() => Specification.RegisterMonitor<TestEnds>();

    internal static void Confirm() => Specification.Monitor<TestEnds>(new Returned());

    private sealed class Returned : Event;

    [Start]
    [Hot]
    [OnEventGotoState(typeof(Returned), typeof(Ended))]
    private sealed class Running : State;

    [Cold]
    private sealed class Ended : State;
}
