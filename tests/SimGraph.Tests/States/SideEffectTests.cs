using System.Diagnostics;
using System.IO.Hashing;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Primitives;
using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.States;
using Xunit;
using Xunit.Runner.Common;

namespace SimGraph.Tests.States;

/// <summary>What a step does besides returning a state never gets lost.</summary>
public sealed partial class SideEffectTests
{
    [Fact]
    public void A_change_outside_the_state_is_no_verdict()
    {
        AssertRefused("the field Disk of Outside", static sold => Outside.Disk[0] = sold % 3);
        AssertRefused("the field Count of Generic", static sold => Generic<string>.Count = sold);
        AssertRefused("the field _ofThread of Outside", Outside.SetOfThread);
        AssertRefused("the field Local of Outside", static sold => Outside.Local.Value = sold);
        AssertRefused("the field Lazy of Outside", static sold => Outside.Lazy.Value.Add(sold));
        AssertRefused("the field Saved of Outside", static sold => Outside.Store.Save(sold));
        AssertRefused("the field Sold of", static sold => OfThisFile.Sold = sold);
        AssertRefused("the field Large of Outside", static sold => Outside.Large[0] = (byte)sold);
        AssertRefused("the field Saved of Outside", SaveIn<StaticStore>);
        AssertRefused("the field Library of Outside", static sold => Outside.Library.Seed = (Outside.Library.Seed ?? 0) + sold);
        AssertRefused("Environment.SetEnvironmentVariable", static sold => Environment.SetEnvironmentVariable("SOLD", $"{sold}"));
        AssertRefused("File.WriteAllText", static sold => File.WriteAllText("sold", $"{sold}"));
    }

    [Fact]
    public void What_cannot_be_watched_is_no_pass()
    {
        AssertInconclusive("Attached of Outside cannot be noticed", static sold => Outside.Attached.AddOrUpdate(Outside.Disk, sold));
        AssertInconclusive("the field Dice of Outside cannot be noticed", static _ => Outside.Dice.Next());
        AssertInconclusive("can call new Random", static _ => new Random().Next()); // Unseeded: the number is not used.
    }

    [Fact]
    public void A_pass_names_the_clock_and_the_services_that_it_has_not_watched()
    {
        ITestOutputHelper output = TestContext.Current.TestOutputHelper!;
        ModelVerdict verdict = Search(sold => output.WriteLine($"{Stopwatch.GetTimestamp()}: {sold}"));

        Assert.Null(verdict.Class);
        Assert.Matches("(?s)Not covered: changes inside the TestOutputHelper.*no step depends on a clock", verdict.Summary);
    }

    [Fact]
    public void A_pass_names_the_packages_and_the_reflection_that_it_has_not_watched()
    {
        Assert.Contains("Not watched: the static fields and threads of .NET", Search(static _ => { }).Summary);
        Assert.Matches(
            @"strong-named packages \(the model calls [^)]*System.IO.Hashing",
            Search(static sold => _ = XxHash3.HashToUInt64([(byte)sold])).Summary);
        Assert.Matches(
            @"by reflection \(SideEffectTests.\w+ can call PropertyInfo.SetValue\)",
            Search(static sold => typeof(Generic<int>).GetProperty("Count")?.SetValue(null, sold)).Summary);
    }

    [Fact]
    public void Code_that_cannot_start_work_is_not_refused()
    {
        Assert.Null(Search(static sold => _ = new SocketException(sold)).Class);
        Assert.Null(Search(static _ => new Poller().Dispose()).Class);
    }

    [Fact]
    public void Constants_and_the_caches_of_libraries_are_no_change() => Assert.Null(Search(static sold =>
    {
        Assert.Equivalent(new { Sold = sold }, new { Sold = Outside.Table.Value.First(number => number == sold) });
        Assert.Matches(Outside.Digits, JsonSerializer.Serialize(sold, GeneratedJson.Default.Int32));
        Log(sold);
    }).Class);

    [Fact]
    public void A_failure_that_nobody_observes_is_a_violation()
    {
        AssertViolated(static sold => _ = SellAsync(sold));
        AssertViolated(static sold => _ = SellAndWaitForeverAsync(sold));
        AssertViolated(static sold => _ = Task.WhenAll(SellAsync(sold), SellAsync(0)));
        AssertViolated(static sold => _ = sold > 2 ? Task.FromException(new InvariantViolationException("two at most")) : null);
        AssertViolated(static sold =>
        {
            var paid = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _ = SellAsync(sold, paid.Task);
            paid.SetResult();
        });
#pragma warning disable VSTHRD101 // An async void handler is the mistake under test.
        AssertViolated(static async sold => await SellAsync(sold));
#pragma warning restore VSTHRD101
        AssertViolated(static sold => Trace.Assert(sold <= 2, "two at most"));
    }

    [Fact]
    public void A_failure_that_is_handled_is_none() => Assert.Null(Search(static sold => _ = SellAsync(sold).Exception).Class);

    [Fact]
    public void Work_that_outlives_its_step_is_no_verdict()
    {
        AssertRefused("Task.Run", static sold => _ = Task.Run(() => SellAsync(sold)));
        AssertRefused("Thread.Start", static sold => new Thread(() => _ = SellAsync(sold)).Start());
        AssertRefused("SideEffectTests.SellLaterAsync can call Task.Yield", static sold => _ = SellLaterAsync(sold));
        AssertRefused("new CancellationTokenSource", static sold => new CancellationTokenSource(sold).Dispose());
        AssertRefused("TimeProvider.CreateTimer", static _ => TimeProvider.System.CreateTimer(delegate { }, null, default, default));
        AssertRefused("move work to the thread pool", static sold =>
        {
            var paid = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            paid.Task.ConfigureAwait(false).GetAwaiter().OnCompleted(() => _ = SellAsync(sold));
            paid.SetResult();
        });
    }

    [Fact]
    public void An_assertion_that_the_build_has_removed_is_no_pass()
    {
        ModelVerdict[] verdicts =
        [
            Search(static sold => Debug.Assert(sold <= 2, "two at most")),
            Search(RequireAtMostTwo),
            Search(new DebugOffice()),
            Search(new CheckedOffice()),
        ];
#if DEBUG
        Assert.All(verdicts, static verdict => Assert.Equal(ViolationClass.Safety, verdict.Class));
#else
        Assert.All(verdicts, static verdict => Assert.Matches("removed the (Debug.Assert|CheckSales) at SideEffect", verdict.Summary));
        Assert.All(verdicts, static verdict => Assert.Equal(ViolationClass.Harness, verdict.Class));
#endif
    }

    private static void RequireAtMostTwo(int sold) => Debug.Assert(sold <= 2, "two at most");

    [Conditional("DEBUG")]
    private static void Log(int sold) => Debug.WriteLine(sold);

    private static void SaveIn<T>(int sold)
        where T : IStaticStore => T.SaveStatically(sold);

    private static async Task SellAsync(int sold, Task? payment = null)
    {
        await (payment ?? Task.CompletedTask);
        Invariant.Check(sold <= 2, "two at most");
    }

    private static async Task SellAndWaitForeverAsync(int sold)
    {
        Task sale = SellAsync(sold);
        await new TaskCompletionSource().Task;
        await sale;
    }

    private static async Task SellLaterAsync(int sold)
    {
        await Task.Yield();
        await SellAsync(sold);
    }

    private static void AssertRefused(string reason, Action<int> onSale)
    {
        ModelVerdict verdict = Search(onSale);
        Assert.Contains(reason, verdict.Summary);
        Assert.Equal(ViolationClass.Nondeterminism, verdict.Class);
    }

    private static void AssertInconclusive(string reason, Action<int> onSale)
    {
        ModelVerdict verdict = Search(onSale);
        Assert.Contains(reason, verdict.Summary);
        Assert.Equal(ViolationClass.Harness, verdict.Class);
    }

    private static void AssertViolated(Action<int> onSale) =>
        Assert.Matches("^violation after 3 steps: .*two at most", Search(onSale).Summary);

    private static ModelVerdict Search(Action<int> onSale) => Search(new Office(onSale));

    private static ModelVerdict Search(Office office) =>
        UserModel.Of(office, new ProtocolBounds(0, 0, 0)).Search(new StateSearchOptions(), TestContext.Current.CancellationToken);

    /// <summary>A node sells itself three tickets.</summary>
    private class Office(Action<int> onSale) : Protocol<int, string>
    {
        public override int Nodes => 1;

        public override int OnStart(ProtocolNode<string> node)
        {
            Array.ForEach(["buy", "buy", "buy"], message => node.Send(0, message));
            return 0;
        }

        public override int OnMessage(ProtocolNode<string> node, int state, int from, string message)
        {
            onSale(state + 1);
            return state + 1;
        }

        public override int OnRestart(ProtocolNode<string> node, int state) => state;

        public override void Check(IReadOnlyList<int> nodes)
        {
        }

        public override bool IsGoal(IReadOnlyList<int> nodes) => nodes[0] > 0;
    }

    private sealed class DebugOffice() : Office(static _ => { })
    {
        public override void Check(IReadOnlyList<int> nodes)
        {
            Debug.Assert(nodes[0] <= 2, "two at most");
            Invariant.Check(nodes[0] >= 0, "no refund");
        }
    }

    private sealed class CheckedOffice() : Office(static _ => { })
    {
        public override void Check(IReadOnlyList<int> nodes)
        {
            CheckSales(nodes[0]);
            Invariant.Check(nodes[0] >= 0, "no refund");
        }

        [Conditional("DEBUG")]
        private static void CheckSales(int sold) => Invariant.Check(sold <= 2, "two at most");
    }

    /// <summary>Only a library that the model does not call would start its timer.</summary>
    private sealed class Poller : IChangeToken, IDisposable
    {
        private Timer? _timer;

        public bool HasChanged => false;

        public bool ActiveChangeCallbacks => true;

        public IDisposable RegisterChangeCallback(Action<object?> callback, object? state) => _timer = new(callback.Invoke, state, 1, 1);

        public void Dispose() => _timer?.Dispose();
    }

    [JsonSerializable(typeof(int))]
    private sealed partial class GeneratedJson : JsonSerializerContext;

    private interface IStaticStore
    {
        static abstract void SaveStatically(int sold);
    }

    private interface IStore
    {
        void Save(int sold);
    }

    private sealed class StaticStore : IStore, IStaticStore
    {
        public static void SaveStatically(int sold) => Outside.Saved += sold;

        void IStore.Save(int sold) => Outside.Saved = sold;
    }

    private static class Generic<T>
    {
        public static int Count { get; set; }
    }

    private static class Outside
    {
        public static readonly int[] Disk = [0];
        public static readonly byte[] Large = new byte[4 << 20];
        public static readonly TestAssemblyConfiguration Library = new();
        public static readonly ConditionalWeakTable<object, object> Attached = [];
        public static readonly Random Dice = Random.Shared; // Unseeded: its numbers are not used.
        public static readonly AsyncLocal<int> Local = new();
        public static readonly Lazy<List<int>> Lazy = new(static () => []);
        public static readonly Lazy<int[]> Table = new(static () => [1, 2, 3]);
        public static readonly Regex Digits = new("^[0-9]+$");
        public static readonly IStore Store = new StaticStore();

        [ThreadStatic]
        private static int _ofThread;

        public static int Saved { get; set; }

        public static void SetOfThread(int sold) => _ofThread += sold;
    }
}

file static class OfThisFile
{
    public static int Sold { get; set; }
}
