using System.Diagnostics;
using SimGraph.Runtime;
using SimGraph.Simulation;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Tasks;
using SimGraph.Simulation.States;
using SimGraph.Simulation.Trace.Messages;
using Xunit;

namespace SimGraph.Tests.States;

/// <summary>Deadlocks, the order of sets, and the sample of the guard.</summary>
public sealed class StateSpaceTests
{
    [Fact]
    public void A_model_that_can_go_on_after_its_goal_has_a_deadlock_if_it_stops_before()
    {
        ModelVerdict verdict = Search(new OppositeLocks());

        Assert.Equal(ViolationClass.Liveness, verdict.Class);
        Assert.Matches("(?s)^deadlock after 2 steps.*An intended end needs IsValidEnd.*1 state without a step", verdict.Summary);
        Assert.Equal("#   (1, 1)", verdict.Story[^1]);

        StateScript script = ScriptOf(verdict);
        Assert.Equal(ViolationClass.Liveness, Replay(new OppositeLocks(), script).Class);
        Assert.Null(Replay(new DeclaredLocks((1, 1)), script).Class);
        Assert.Null(Replay(new OppositeLocks(), script with { MustContinue = false }).Class);
    }

    // Each pair of letters is a step. The first state is A, and the goals are G and H.
    [Theory]
    [InlineData("AG GE", null)]
    [InlineData("AF AG GE", null)]
    [InlineData("AE AG GE", null)]
    [InlineData("AE AG GE GG", null)]
    [InlineData("AE AB BA BG GE", null)]
    [InlineData("AG GA", null)]
    [InlineData("AG GA GE", ViolationClass.Harness)]
    [InlineData("AE AG AH GA HE", ViolationClass.Harness)]
    [InlineData("AE AG GA GH", ViolationClass.Harness)]
    [InlineData("AE AG GA", ViolationClass.Liveness)]
    [InlineData("AE AG GB BC CB", ViolationClass.Liveness)]
    [InlineData("AG AB GE BE GA", ViolationClass.Liveness)]
    public void The_futures_of_all_goals_decide_about_an_end_in_any_order_of_the_steps(string steps, ViolationClass? expected)
    {
        Assert.Equal(expected, Search(new Graph(steps.Split(' '))).Class);
        Assert.Equal(expected, Search(new Graph([.. Enumerable.Reverse(steps.Split(' '))])).Class);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void A_stop_before_the_goal_is_no_pass_if_a_bound_hides_what_follows_the_goal(int crashes) => Assert.Matches(
        "(?s)^inconclusive.*looks like a deadlock.*Add IsValidEnd.*without a step", Search(new Heartbeat { Crashes = crashes }).Summary);

    [Fact]
    public void A_comment_at_the_end_of_a_script_keeps_its_deadlock() =>
        Assert.Equal(ViolationClass.Liveness, Replay(new OppositeLocks(), ScriptOf(Search(new OppositeLocks()), "# a note")).Class);

    [Fact]
    public void A_state_without_a_step_is_a_deadlock_unless_it_is_a_valid_end()
    {
        Assert.Null(Search(new DeclaredLocks((1, 1))).Class);

        ModelVerdict verdict = Search(new DeclaredLocks((0, 0)));
        Assert.StartsWith("deadlock after 2 steps", verdict.Summary);
        Assert.True(verdict.HasScript);
        Assert.Equal(ViolationClass.Liveness, Replay(new DeclaredLocks((0, 0)), ScriptOf(verdict)).Class);
    }

    [Fact]
    public void A_step_that_changes_nothing_hides_no_deadlock() =>
        Assert.StartsWith("deadlock after 1 step", Search(new Waiting()).Summary);

    [Fact]
    public void Valid_ends_that_the_interface_does_not_reach_are_refused() =>
        Assert.Contains("IsValidEnd is never called", Assert.Throws<UsageException>(static () => Search(new UnlistedLocks())).Message);

    [Fact]
    public void A_message_that_comes_too_early_is_a_deadlock_unless_a_timer_repeats_it()
    {
        Assert.StartsWith("deadlock after 2 steps", Search(new Handshake(repeats: false) { Crashes = 0 }).Summary);
        Assert.Null(Search(new Handshake(repeats: true) { Crashes = 0 }).Class);
    }

    [Fact]
    public void The_orders_of_a_set_count_as_one_state()
    {
        Assert.StartsWith("no violation in all 17 states", Search(new Election(4)).Summary);
        Assert.DoesNotContain("Assumed", Search(new Election(4)).Summary);
        Assert.Matches("(?s)in all 513 states.*Assumed: no step depends on the order", Search(new Election(9)).Summary);
    }

    [Fact]
    public void A_step_that_depends_on_the_order_of_a_set_gets_every_order() =>
        Assert.StartsWith("violation after 5 steps", Search(new Election(4, forbidden: "3210")).Summary);

    [Fact]
    public void A_large_search_notices_a_step_that_takes_the_first_item_of_a_set()
    {
        var election = new Election(9, forbidden: "8") { Recorded = 1 };
        Assert.StartsWith("violation after 10 steps", Search(election).Summary);
    }

    [Fact]
    public void A_step_that_reads_a_clock_is_noticed_outside_the_sample() =>
        Assert.Contains("two results", Search(new LateStamp()).Summary);

    [Fact]
    public void A_state_may_hold_a_waiting_async_method()
    {
        new AsyncLocal<int>().Value = 1;
        Assert.Null(Search(new Awaiting()).Class);
    }

    [Fact]
    public void A_waiting_async_method_is_the_same_state_while_a_simulation_runs()
    {
        static async Task WaitAsync(TaskCompletionSource arrived) => await arrived.Task;
        static ValueDigest HashWaiter()
        {
            var arrived = new TaskCompletionSource();
            return ValueHasher.OfMutable((arrived, WaitAsync(arrived)));
        }

        static ValueDigest[] HashBeforeAndDuringTracking()
        {
            ValueDigest before = HashWaiter();
            TaskTracker? outer = ActiveTaskHook.Instance!.Enter(tracker: null);
            ValueDigest during = HashWaiter();
            ActiveTaskHook.Instance.Leave(outer);
            return [before, during];
        }

        Assert.Single(UserThread.Run(HashBeforeAndDuringTracking, TestContext.Current.CancellationToken)!.Distinct());
    }

    [Fact]
    public void The_filter_for_secrets_keeps_the_verdict_of_a_model_that_is_named_like_one() =>
        Assert.Contains("no violation", SafeText.Of(Search(new Election(2)).TextFor("PassToken")));

    [Fact]
    public void A_state_that_is_changed_outside_the_sample_is_noticed() =>
        Assert.Contains("a method has changed the state", Search(new LongCount()).Summary);

    [Fact]
    public void Constants_without_fields_are_told_apart() => Assert.StartsWith("violation after 2 steps", Search(new Phases()).Summary);

    private static ModelVerdict Search(object model) =>
        UserModel.Of(model, new ProtocolBounds()).Search(new StateSearchOptions(), TestContext.Current.CancellationToken);

    private static ModelVerdict Replay(object model, StateScript script) =>
        UserModel.Of(model, new ProtocolBounds()).Replay(script, TestContext.Current.CancellationToken);

    private static StateScript ScriptOf(ModelVerdict verdict, string ending = "") =>
        StateScript.Parse((StateScript.TextOf("Model", verdict) + ending).Split('\n'));

    private sealed class Graph(string[] steps) : IStateSpace<char, string>
    {
        public char Initial() => 'A';

        public IEnumerable<string> Steps(char state) => steps.Where(step => step[0] == state);

        public char Next(char state, string step) => step[1];

        public void Check(char state) => Assert.InRange(state, 'A', 'H');

        public bool IsGoal(char state) => state is 'G' or 'H';
    }

    /// <summary>A node begins its heartbeats only if the message 1 comes first.</summary>
    private sealed class Heartbeat : Protocol<int, int>
    {
        public override int Nodes => 1;

        public override int OnStart(ProtocolNode<int> node)
        {
            node.Send(0, 1);
            node.Send(0, 2);
            return 0;
        }

        public override int OnMessage(ProtocolNode<int> node, int state, int from, int message) =>
            state != 0 ? state : message == 1 ? OnTimer(node, message, "beat") : message;

        public override int OnTimer(ProtocolNode<int> node, int state, string timer)
        {
            node.SetTimer(timer);
            return state;
        }

        public override int OnRestart(ProtocolNode<int> node, int state) => state;

        public override void Check(IReadOnlyList<int> nodes) => Assert.InRange(nodes[0], 0, 2);

        public override bool IsGoal(IReadOnlyList<int> nodes) => nodes[0] == 1;
    }

    /// <summary>Two threads take two locks in opposite orders. Each number counts the locks that a thread holds.</summary>
    private class OppositeLocks : IStateSpace<(int A, int B), char>
    {
        public (int A, int B) Initial() => (0, 0);

        public IEnumerable<char> Steps((int A, int B) state) =>
            "AB".Where(thread => (thread == 'A' ? state.A : state.B) == 2 || state.A + state.B < 2);

        public (int A, int B) Next((int A, int B) state, char step) =>
            step == 'A' ? ((state.A + 1) % 3, state.B) : (state.A, (state.B + 1) % 3);

        public void Check((int A, int B) state) => Invariant.Check(state != (2, 2), "mutual exclusion");

        public bool IsGoal((int A, int B) state) => state.A == 2;
    }

    private sealed class DeclaredLocks((int, int) end) : OppositeLocks, IStateSpace<(int A, int B), char>
    {
        public bool IsValidEnd((int A, int B) state) => state == end;
    }

    private sealed class UnlistedLocks : OppositeLocks
    {
        private readonly (int, int) _end = (0, 0);

        public bool IsValidEnd((int A, int B) state) => state == _end;
    }

    /// <summary>After its first step, a thread waits for ever.</summary>
    private sealed class Waiting : IStateSpace<bool, int>
    {
        public bool Initial() => false;

        public IEnumerable<int> Steps(bool state) => [0];

        public bool Next(bool state, int step) => true;

        public void Check(bool state)
        {
        }

        public bool IsGoal(bool state) => true;

        public bool IsValidEnd(bool state) => false;
    }

    private sealed class LateStamp : IStateSpace<long, int>
    {
        private const long Last = 5000;

        public long Initial() => 0;

        public IEnumerable<int> Steps(long state) => state >= 0 ? [1] : [];

        public long Next(long state, int step) => state == Last ? -NextTimestamp() : state + step;

        public void Check(long state) => Assert.True(state <= Last);

        public bool IsGoal(long state) => state < 0;

        private static long NextTimestamp()
        {
            long first = Stopwatch.GetTimestamp();
            SpinWait.SpinUntil(() => Stopwatch.GetTimestamp() != first);
            return first;
        }
    }

    /// <summary>A node waits for its message in an async method.</summary>
    private sealed class Awaiting : Protocol<(TaskCompletionSource Arrived, Task Done), int>
    {
        public override int Nodes => 1;

        public override (TaskCompletionSource Arrived, Task Done) OnStart(ProtocolNode<int> node)
        {
            var arrived = new TaskCompletionSource();
            node.Send(0, 1);

            // A simulation on another thread makes .NET number every task of the process.
            _ = arrived.Task.Id;
            return (arrived, WaitAsync(arrived));
        }

        public override (TaskCompletionSource Arrived, Task Done) OnMessage(
            ProtocolNode<int> node, (TaskCompletionSource Arrived, Task Done) state, int from, int message)
        {
            state.Arrived.TrySetResult();
            return state;
        }

        public override (TaskCompletionSource Arrived, Task Done) OnRestart(
            ProtocolNode<int> node, (TaskCompletionSource Arrived, Task Done) state) => state;

        public override void Check(IReadOnlyList<(TaskCompletionSource Arrived, Task Done)> nodes) => Assert.False(nodes[0].Done.IsFaulted);

        public override bool IsGoal(IReadOnlyList<(TaskCompletionSource Arrived, Task Done)> nodes) => nodes[0].Done.IsCompleted;

        private static async Task WaitAsync(TaskCompletionSource arrived) => await arrived.Task;
    }

    /// <summary>A node ignores the second message until it has the first.</summary>
    private sealed class Handshake(bool repeats) : Protocol<int, int>
    {
        public override int Nodes => 1;

        public override int OnStart(ProtocolNode<int> node)
        {
            node.Send(0, 1);
            return OnTimer(node, 0, "repeat");
        }

        public override int OnTimer(ProtocolNode<int> node, int state, string timer)
        {
            node.Send(0, 2);
            if (repeats && state < 2)
            {
                node.SetTimer(timer);
            }

            return state;
        }

        public override int OnMessage(ProtocolNode<int> node, int state, int from, int message) => message == state + 1 ? message : state;

        public override int OnRestart(ProtocolNode<int> node, int state) => state;

        public override void Check(IReadOnlyList<int> nodes) => Assert.InRange(nodes[0], 0, 2);

        public override bool IsGoal(IReadOnlyList<int> nodes) => nodes[0] == 2;

        public override bool IsValidEnd(IReadOnlyList<int> nodes) => IsGoal(nodes);
    }

    /// <summary>The votes arrive in any order, and a last step closes the election. With a forbidden order, it records theirs.</summary>
    private sealed class Election(int voters, string? forbidden = null) : IStateSpace<(HashSet<int> Votes, string? Result), int>
    {
        /// <summary>How many votes the result names.</summary>
        public int Recorded { get; init; } = int.MaxValue;

        public (HashSet<int> Votes, string? Result) Initial() => ([], null);

        public IEnumerable<int> Steps((HashSet<int> Votes, string? Result) state) => state.Result is not null ? []
            : state.Votes.Count == voters ? [-1] : Enumerable.Range(0, voters).Except(state.Votes);

        public (HashSet<int> Votes, string? Result) Next((HashSet<int> Votes, string? Result) state, int step) =>
            step >= 0 ? ([.. state.Votes, step], null) : ([], forbidden is null ? "closed" : string.Concat(state.Votes.Take(Recorded)));

        public void Check((HashSet<int> Votes, string? Result) state) => Assert.NotEqual(forbidden ?? "none", state.Result);

        public bool IsGoal((HashSet<int> Votes, string? Result) state) => state.Result is not null;
    }

    private sealed class Phases : IStateSpace<object, int>
    {
        private static readonly object[] All = [new(), new(), new()];

        public object Initial() => All[0];

        public IEnumerable<int> Steps(object state) => [1];

        public object Next(object state, int step) => All[Array.IndexOf(All, state) + step];

        public void Check(object state) => Assert.NotSame(All[^1], state);

        public bool IsGoal(object state) => true;
    }

    private sealed class LongCount : IStateSpace<int[], int>
    {
        private const int Last = 5000;

        public int[] Initial() => [0];

        public IEnumerable<int> Steps(int[] state) => state[0] < Last ? [1] : [];

        public int[] Next(int[] state, int step) => [state[0] == Last - 1 ? ++state[0] : state[0] + 1];

        public void Check(int[] state) => Assert.InRange(state[0], 0, Last);

        public bool IsGoal(int[] state) => state[0] == Last;
    }
}
