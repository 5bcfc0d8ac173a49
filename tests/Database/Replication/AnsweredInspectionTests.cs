using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using Xunit;

namespace SimGraph.Tests.Replication;

public sealed class AnsweredInspectionTests : IDisposable
{
    private readonly StateMachineUnderTest _machine = new(sessionsMax: 3);
    private readonly Freezing _inspection = new();

    public void Dispose() => _machine.Dispose();

    [Fact]
    public async Task A_frozen_state_reaches_its_caller_even_if_the_caller_cancels_afterwards()
    {
        _inspection.InspectState(_machine.Machine);
        using FrozenState? state = await _inspection.WaitAsync(new CancellationToken(canceled: true));
        Assert.Same(Assert.Single(_inspection.Frozen), state);
    }

    [Fact]
    public async Task Nothing_is_frozen_for_a_caller_that_has_cancelled()
    {
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _inspection.WaitAsync(new CancellationToken(canceled: true)));
        _inspection.InspectState(_machine.Machine);
        Assert.Empty(_inspection.Frozen);
    }

    [Fact]
    public async Task Nothing_is_frozen_after_a_refusal()
    {
        _inspection.Refuse();
        _inspection.InspectState(_machine.Machine);
        Assert.Null(await _inspection.WaitAsync(TestContext.Current.CancellationToken));
        Assert.Empty(_inspection.Frozen);
    }

    private sealed class Freezing : AnsweredInspection<FrozenState?>
    {
        public List<FrozenState> Frozen { get; } = [];

        protected override FrozenState? Nothing => null;

        public override void InspectState(ReplicatedStateMachine machine) => AnswerFrozen(machine, state =>
        {
            Frozen.Add(state);
            return state;
        });
    }
}
