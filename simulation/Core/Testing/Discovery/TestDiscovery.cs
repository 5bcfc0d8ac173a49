// A test's scenario is a lambda that may capture the test's arguments, so only running the test can create it. The IL shows which tests
// reach an entry point. Only these are invoked, and the entry point then hands its subject to the collector instead of running it.
//
// The chosen test is invoked again, to run its scenario. A command that runs one scenario class invokes no test; only soak does so even
// then.

using System.Collections.Concurrent;
using System.Globalization;
using System.Reflection;
using System.Text.RegularExpressions;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Simulation.Testing.Discovery;

/// <summary>Takes the scenarios and other subjects out of the tests of an assembly, without their test framework.</summary>
internal static partial class TestDiscovery
{
    private const int ArgumentsLengthMax = 60;

    public static readonly TimeSpan CaseTimeMax = TimeSpan.FromMinutes(1);

    [GeneratedRegex("[^A-Za-z0-9_.]+")]
    private static partial Regex Unsafe { get; }

    /// <summary>Returns the subjects and the problems of all tests that reach an entry point. Their names are distinct.</summary>
    public static IReadOnlyList<CollectedTest> Collect(Assembly assembly)
    {
        var search = new EntryPointSearch(assembly);
        var counts = new Dictionary<string, int>(StringComparer.Ordinal);
        return
        [
            .. from test in TestMethod.In(assembly)
               where search.Reaches(test.Method)
               from found in Collect(test)
               let number = counts[found.Name] = counts.GetValueOrDefault(found.Name) + 1
               select number == 1 ? found : found with { Name = FormattableString.Invariant($"{found.Name}+{number}") },
        ];
    }

    /// <summary>Returns why an action has failed, or null.</summary>
    public static string? ProblemOf(Action action)
    {
        try
        {
            action();
            return null;
        }
#pragma warning disable CA1031 // The code of a test can throw anything.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            Exception cause = exception is TargetInvocationException { InnerException: { } inner } ? inner : exception;
            return exception is NotSupportedException ? exception.Message
                : $"it throws {cause.GetType().Name} outside its test framework: {cause.Message.Split('\r', '\n')[0]}";
        }
    }

    private static IEnumerable<CollectedTest> Collect(TestMethod test)
    {
        List<object?[]> rows = [];
        return ProblemOf(() => rows = TestRows.Of(test)) is { } problem
            ? [new CollectedTest(test, test.Name) { Problem = problem }]
            : rows.SelectMany((row, index) => Collect(new CollectedTest(test, test.Name + SuffixOf(row, index)) { Row = row }));
    }

    private static IEnumerable<CollectedTest> Collect(CollectedTest named)
    {
        var subjects = new ConcurrentQueue<object>();
        string? problem = null;
        void Invoke()
        {
            var instance = new TestInstance(named.Test);
            try
            {
                ScenarioCollector.Collect(() => instance.Run(named.Row), subjects.Enqueue);
            }
            finally
            {
                // A scenario runs in a PausedTest. Any other subject runs as it is, and may use the fields of this instance.
                if (subjects.All(static subject => subject is IScenario))
                {
                    _ = ProblemOf(instance.Dispose);
                }
                else
                {
                    AppDomain.CurrentDomain.ProcessExit += (_, _) => ProblemOf(instance.Dispose);
                }
            }
        }

        var thread = new Thread(() => problem = ProblemOf(Invoke)) { IsBackground = true };
        thread.Start();
        if (!thread.Join(CaseTimeMax))
        {
            return [named with { Problem = $"it has not returned in {CaseTimeMax.TotalSeconds} s" }];
        }

        string? reservation = problem is not null ? "the test asserts something about its run, such as a failure"
            : named.Test.IsSkipped ? "the test is skipped" : null;
        return subjects.IsEmpty
            ? [named with { Problem = problem ?? "it returns without running a scenario" }]
            : subjects.Select((subject, position) => named with { Subject = subject, Position = position, Reservation = reservation });
    }

    /// <summary>Names a row by its plain values, or by its position if it has other values or long ones.</summary>
    private static string SuffixOf(object?[] row, int index)
    {
        object?[] values = [.. row.Where(static value => value is not CancellationToken)];
        string text = string.Concat(values.Select(
            static value => $"-{Unsafe.Replace(Convert.ToString(value ?? "null", CultureInfo.InvariantCulture)!, "_")}"));
        return text.Length <= ArgumentsLengthMax && Array.TrueForAll(values, static value => value is null or IConvertible)
            ? text
            : FormattableString.Invariant($"-row{index + 1}");
    }
}
