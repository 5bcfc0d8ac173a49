using System.CommandLine;
using SimGraph.Simulation.Suites;
using SimGraph.Simulation.Testing;
using SimGraph.Simulation.Testing.Discovery;
using SimGraph.Soak.Startup;
using SimGraph.Soak.UserScenarios;

namespace SimGraph.Soak.Commands.Sessions;

/// <summary>
/// The process that runs a user's Coyote tests for <c>soak</c> and <c>repro</c>, in place of their test framework. It selects tests as
/// the programs in properties/ do, and the results reach the parent in the same files.
/// </summary>
internal static class CoyoteTestsCommand
{
    public static Command Create()
    {
        var assembly = new Argument<string>("FILE.dll");
        var methods = new Option<string[]>("-method");
        var command = new Command(ChildTool.CoyoteTests, "Runs Coyote tests for `soak` and `repro`.") { assembly, methods };
        command.Hidden = true;
        command.SetAction(parsed => Run(parsed.GetRequiredValue(assembly), parsed.GetValue(methods) ?? []));
        return command;
    }

    /// <summary>Whether a session explores it. A test that is skipped, or expects a failure, would only report that failure.</summary>
    public static bool IsExplored(CollectedTest test) => test is { Subject: SuiteTest, Reservation: null };

    private static void Run(string assembly, string[] methods)
    {
        // The tests find their files of settings there, as they do under their framework.
        AppContext.SetData("APP_CONTEXT_BASE_DIRECTORY", Path.GetDirectoryName(Path.GetFullPath(assembly)) + Path.DirectorySeparatorChar);
        var counts = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (CollectedTest found in ScenarioAssembly.Read(assembly, notes: null, methods).Others)
        {
            if (found.Subject is not SuiteTest test || !(methods is [] ? IsExplored(found) : methods.Contains(test.Method)))
            {
                continue;
            }

            int number = counts[test.Name] = counts.GetValueOrDefault(test.Name) + 1;
            try
            {
                test.Run(number == 1 ? test.Name : FormattableString.Invariant($"{test.Name}+{number}"));
            }
            catch (SimulationFailedException)
            {
                // Only a replay fails so, and it has written its verdict.
                return;
            }
            catch (Exception exception) when (exception is ArgumentException or InvalidOperationException)
            {
                throw new UsageException($"{test.Method}: {exception.Message}");
            }
        }
    }
}
