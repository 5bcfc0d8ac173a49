// A test's scenario is a lambda that may capture the test's arguments, so only running the test can create it. The IL shows which tests
// reach an entry point. Only these are invoked, and the entry point then hands its subject to the collector instead of running it.
// A skipped test is invoked only if the user names it.
//
// The chosen test is invoked again, to run its scenario. A command that runs one scenario class invokes no test; only soak does so even
// then.

using System.Collections.Concurrent;
using System.Globalization;
using System.Reflection;
using System.Text.RegularExpressions;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Testing.Discovery;

/// <summary>Takes the scenarios and other subjects out of the tests of an assembly, without their test framework.</summary>
internal static partial class TestDiscovery
{
    private const int ArgumentsLengthMax = 60;
    private const string Skipped = "the test is skipped";
    private const string OnlyByName = "it is skipped, explicit or conditional; it runs only if --scenario has this name";

    public static readonly TimeSpan CaseTimeMax = TimeSpan.FromMinutes(1);

    [GeneratedRegex("[^A-Za-z0-9_.]+")]
    private static partial Regex Unsafe { get; }

    /// <summary>Returns the subjects and the problems of all tests that reach an entry point. Their names are distinct.</summary>
    public static IReadOnlyList<CollectedTest> Collect(Assembly assembly)
    {
        var search = new EntryPointSearch(assembly);
        return Numbered(FoundTest.In(assembly).Where(test => search.Reaches(test.Method)).SelectMany(Collect));
    }

    /// <summary>Replaces the skipped test or row that has this whole name with its subjects, and so invokes it.</summary>
    public static IReadOnlyList<CollectedTest> WithNamed(IReadOnlyList<CollectedTest> tests, string name)
    {
        bool IsNamed(CollectedTest test)
        {
            (Type type, string method) = (test.Test.Class, test.Test.Method.Name);
            bool isUnique = tests.All(other => other.Test == test.Test || other.Test.Method.Name != method);
            string rest = test.Name[(type.Name.Length + 1)..];
            string[] spellings = [test.Name, $"{type.FullName}.{rest}", isUnique ? rest : test.Name];
            return spellings.Any(one => name.StartsWith(one, StringComparison.OrdinalIgnoreCase)
                && (name[one.Length..] is "" or ['+', ..] || (name[one.Length] == '-' && test.HasUnreadRows)));
        }

        IEnumerable<CollectedTest> Admit(CollectedTest test) => !test.IsSkipped || !IsNamed(test) ? [test] : Numbered(
            test.HasUnreadRows ? CasesOf(test with { IsSkipped = false, HasUnreadRows = false, Reservation = Skipped }).SelectMany(Admit)
            : Collect(test with { IsSkipped = false, Reservation = Skipped }));

        return tests.Any(test => !test.IsSkipped && test.Name == name) ? tests : [.. tests.SelectMany(Admit)];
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
                : $"it throws {cause.GetType().Name} outside its test framework: {LocalSecrets.Hide(cause.Message).Split('\r', '\n')[0]}";
        }
    }

    private static CollectedTest[] Numbered(IEnumerable<CollectedTest> tests)
    {
        var counts = new Dictionary<string, int>(StringComparer.Ordinal);
        return
        [
            .. from found in tests
               let number = counts[found.Name] = counts.GetValueOrDefault(found.Name) + 1
               select number == 1 ? found : found with { Name = FormattableString.Invariant($"{found.Name}+{number}") },
        ];
    }

    private static IEnumerable<CollectedTest> Collect(FoundTest method)
    {
        (var test, bool isSkipped) = (new CollectedTest(method, method.Name), false);
        return ProblemOf(() => isSkipped = Skips.Cover(method)) is { } problem ? [test with { Problem = problem }]
            : isSkipped ? [test with { IsSkipped = true, HasUnreadRows = true, Problem = OnlyByName }]
            : CasesOf(test);
    }

    private static IEnumerable<CollectedTest> CasesOf(CollectedTest test)
    {
        List<(object?[] Values, bool IsSkipped)> rows = [];
        return ProblemOf(() => rows = TestRows.Of(test.Test)) is { } problem ? [test with { Problem = problem }]
            : from row in rows.Index()
              let named = test with { Name = test.Name + SuffixOf(test, row.Item.Values, row.Index), Row = row.Item.Values }
              from found in row.Item.IsSkipped ? [named with { IsSkipped = true, Problem = OnlyByName }] : Collect(named)
              select found;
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

        string? reservation = problem is not null ? "the test asserts something about its run, such as a failure" : named.Reservation;
        return subjects.IsEmpty
            ? [named with { Problem = problem ?? "it returns without running a scenario" }]
            : subjects.Select((subject, position) =>
                named with { Subject = subject, Position = position, Problem = null, Reservation = reservation });
    }

    /// <summary>Names a row by its plain values, or by its position if it has other values, long ones or secrets.</summary>
    private static string SuffixOf(CollectedTest test, object?[] row, int index)
    {
        foreach ((ParameterInfo parameter, object? value) in test.Test.Method.GetParameters().Zip(row))
        {
            LocalSecrets.AddArgument(parameter.Name, value);
        }

        object?[] values = [.. row.Where(static value => value is not CancellationToken)];
        string text = string.Concat(values.Select(
            static value => $"-{Unsafe.Replace(Convert.ToString(value ?? "null", CultureInfo.InvariantCulture)!, "_")}"));
        return text.Length <= ArgumentsLengthMax && Array.TrueForAll(values, static value => value is null or IConvertible)
            && values.OfType<string>().All(static value => LocalSecrets.Hide(value) == value)
            ? text
            : FormattableString.Invariant($"-row{index + 1}");
    }
}
