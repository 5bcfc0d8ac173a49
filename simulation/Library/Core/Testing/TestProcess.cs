// A test assembly is a program, but its Main belongs to the test framework. So the child is that program with this assembly as a startup
// hook, which does the work and exits before Main. It has the test's runtime and dependencies, and pays for no test discovery.

using System.Diagnostics;
using System.Reflection;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Processes;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing.Discovery;

namespace SimGraph.Simulation.Testing;

/// <summary>Repeats runs of the current test in a new process, which finds the scenario by invoking that test.</summary>
internal static class TestProcess
{
    public const string HooksName = "DOTNET_STARTUP_HOOKS";
    private const string ChildName = "SIMGRAPH_REPEATS_TEST";

    public static bool IsChild => Environment.GetEnvironmentVariable(ChildName) is not null;

    /// <summary>Applies a <see cref="ProcessComparison"/>. Call it on the stack of the test.</summary>
    /// <param name="report">The campaign.</param>
    /// <param name="scenario">Its scenario.</param>
    /// <param name="identity">The identity that the scenario had before its runs.</param>
    /// <param name="interrupt">Ends the child.</param>
    public static CampaignReport Compare(CampaignReport report, IScenario scenario, ScenarioIdentity identity, CancellationToken interrupt)
    {
        MethodInfo? test = FoundTest.OnStack();
        string dotnet = Path.Join(DotNetCode.Root, OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet");
        if (ObstacleOf(test, dotnet) is { } obstacle)
        {
            return report with { NotCompared = obstacle };
        }

        var start = new ProcessStartInfo(dotnet, ["exec", test!.Module.Assembly.Location]);
        start.Environment[HooksName] = typeof(TestProcess).Assembly.Location;
        start.Environment[ChildName] = "1";
        return new ProcessComparison(scenario, start, DeclarerOf(test), test.Name, identity.ToString()).Apply(report, interrupt);
    }

    /// <summary>The work of the child.</summary>
    public static void Serve()
    {
        RepeatingProcess.Serve(static request =>
        {
            RepeatReply? reply = null;
            string? problem = null;

            // Several rows can have one identity. The one that repeats the most runs is the right one.
            int EqualRunsOf(RepeatReply one) => one.Position < 0 ? request.Runs.Count : one.Position;
            void Keep(RepeatReply next) => reply = reply is null || EqualRunsOf(next) > EqualRunsOf(reply) ? next : reply;

            FoundTest[] tests = [.. FoundTest.In(Assembly.GetEntryAssembly()!)
                .Where(test => DeclarerOf(test.Method) == request.Scenario[0] && test.Method.Name == request.Scenario[1])];

            // An only class or row is the one that the parent runs. Of several, it is unknown whether the user has named a skipped one.
            foreach (FoundTest test in tests)
            {
                List<(object?[] Values, bool IsSkipped)> rows = [];
                problem = TestDiscovery.ProblemOf(() => rows = tests.Length > 1 && Skips.Cover(test) ? [] : TestRows.Of(test)) ?? problem;
                foreach ((object?[] row, _) in rows.Where(row => rows.Count == 1 || !row.IsSkipped)
                    .TakeWhile(_ => reply is not { Position: < 0 }))
                {
                    problem = TestDiscovery.ProblemOf(() => Invoke(test, row, request, Keep)) ?? problem;
                }
            }

            return reply ?? new() { Problem = $"the test cannot be repeated there: {problem ?? "its scenario has other values"}" };
        });
    }

    // The runs take place inside the entry point, while the resources of the test are alive. After a match, the test is ended.
    private static void Invoke(FoundTest test, object?[] row, RepeatRequest request, Action<RepeatReply> answer)
    {
        using var instance = new TestInstance(test);
        ScenarioCollector.Collect(() => instance.Run(row), subject =>
        {
            if (subject is IScenario scenario && ScenarioIdentity.Of(scenario).ToString() == request.Scenario[2])
            {
                RepeatReply reply = RepeatingProcess.Repeat(scenario, request);
                answer(reply);
                if (reply.Position < 0)
                {
                    throw new OperationCanceledException();
                }
            }
        });
    }

    // The full name, without the arguments of a generic class, which a stack does not show.
    private static string DeclarerOf(MethodInfo test) => test.DeclaringType!.ToString().Split('[')[0];

    private static string? ObstacleOf(MethodInfo? test, string dotnet) => test switch
    {
        null => "no test of xunit, NUnit, MSTest or TUnit is on the stack",
        _ when Debugger.IsAttached => "a debugger is attached",
        _ when DotNetCode.IsSimulated => "`simgraph test` simulates this process",
        _ when test.Module.Assembly is not { EntryPoint: not null, Location: not "" } => "the assembly of the test is no program",
        _ when !File.Exists(dotnet) => $"there is no {dotnet}",

        // Without its hook, the child would run all tests.
        _ when IsChild || (AppContext.TryGetSwitch("System.StartupHookProvider.IsSupported", out bool hasHooks) && !hasHooks) =>
            "startup hooks are turned off",
        _ => null,
    };
}
