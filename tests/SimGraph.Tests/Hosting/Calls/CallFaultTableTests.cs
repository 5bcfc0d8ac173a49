using SimGraph.Rules.Calls;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;
using Xunit;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Tests.Hosting.Calls;

public sealed class CallFaultTableTests
{
    [Fact]
    public void Each_fault_of_a_call_has_one_definition() => Assert.Equal(
        Enum.GetValues<MachineFaultKind>().Where(static kind => FaultKinds.IsOfCall(kind)),
        CallFault.All.Select(static fault => fault.Kind));

    [Theory]
    [InlineData("Once", null)]
    [InlineData("RequestLost", RequestLost)]
    [InlineData("AnswerLost", AnswerLost)]
    [InlineData("TransientError", TransientError)]
    [InlineData("Cancellation", Hold)]
    [InlineData("Overlap", Hold)]
    [InlineData("Redelivery", Redelivery)]
    public void A_recorded_trial_keeps_its_form_and_its_fault(string name, MachineFaultKind? fault)
    {
        var trial = (RequestTrial)PlanText.Read(Recorded(name), typeof(RequestTrial));

        Assert.Equal((fault, Recorded(name)), (trial.Kind.Fault, PlanText.Write(trial)));
    }

    [Theory]
    [InlineData("Pause")]
    [InlineData("Failure")]
    [InlineData("Unheard")]
    public void Another_trial_is_refused(string name) => Assert.Contains(
        name, Assert.Throws<UsageException>(() => PlanText.Read(Recorded(name), typeof(RequestTrial))).Message, StringComparison.Ordinal);

    private static string Recorded(string name) =>
        $$"""{"Kind":"{{name}}","Call":"COMMIT","Occurrence":1,"IsBackground":true,"Partner":null}""";
}
