using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Processes;
using Xunit;
using static SimGraph.Tests.OracleOutput;

namespace SimGraph.Tests.Hosting;

/// <summary>
/// Runs the cases in tests/Programs/HostedPrograms/Oracle and tests/Programs/SystemCallCases on the real system and in the simulator, and
/// compares their output.
/// </summary>
public sealed class OracleTests(PatchingFixture fixture) : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("simgraph-oracle-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public Task Each_case_prints_the_same_hosted_as_on_the_real_runtime()
    {
        string[] program = [BuiltPrograms.Hosted, "oracle", _folder, .. Prefixes];
        return CompareRunsAsync(program, [ChildCommand.Dotnet, .. program]);
    }

    [Fact]
    public Task Each_system_call_returns_the_same_on_a_native_machine_as_on_the_real_kernel()
    {
        InstalledPrograms.RequireTracing();
        string[] command = SystemCallCases(Prefixes);

        // A real process inherits ignored and blocked signals: for example, a shell starts a background job with SIGINT ignored.
        return CompareRunsAsync(command, [InstalledPrograms.Require("env"), "--default-signal", .. command]);
    }

    [Fact]
    public void The_random_device_of_Cpp_repeats()
    {
        InstalledPrograms.RequireTracing();
        string machine = MachineOf(SystemCallCases(["MemoryCases.RandomDeviceOfCpp"]));
        var plan = new HostedPlan { Machines = [machine], RunTimeout = RealTime.NoTimeout };
        var scenario = new HostedScenario(plan) { Runtime = fixture.Runtime };
        var request = new ScenarioRequest { Seed = 1, Profile = Profiles.Performance };
        var first = scenario.Run(request).Result;
        Assert.Null(first.Violation);
        Assert.Equal(first.Hash, scenario.Run(request).Result.Hash);
    }

    // The native program is the .NET runtime itself. Its cases fork, so its compiled code must not be in shared memory.
    private string[] SystemCallCases(string[] prefixes) =>
    [
        InstalledPrograms.Require("env"), "DOTNET_EnableDiagnostics=0", "DOTNET_EnableWriteXorExecute=0", ChildCommand.Dotnet,
        BuiltPrograms.Of("tests/Programs/SystemCallCases", "SimGraph.SystemCallCases"), _folder, .. prefixes,
    ];

    private async Task CompareRunsAsync(string[] hostedCommand, string[] realCommand)
    {
        // Both runs use the same folder. The hosted one comes first, and must leave the real folder empty.
        var hostedLines = new List<string>();
        var plan = new HostedPlan
        {
            Machines = [MachineOf(hostedCommand)],
            ChecksLeaks = true,
            RunTimeout = RealTime.NoTimeout,
        };
        var scenario = new HostedScenario(plan) { Runtime = fixture.Runtime, Print = line => hostedLines.Add(line.Split("| ", 2)[^1]) };
        var violation = scenario.Run(new ScenarioRequest { Seed = 1, Profile = Profiles.Performance }).Result.Violation;
        Assert.Empty(Directory.GetFileSystemEntries(_folder));

        ILookup<string, string> hosted = ByCase(hostedLines);
        ILookup<string, string> real = ByCase(await RunOnRealSystemAsync(realCommand, _folder));
        Assert.NotEmpty(real);
        List<string> problems =
        [
            .. real.Where(lines => violation is null || hosted.Contains(lines.Key))
                .Where(static lines => IsComparable(lines.Key))
                .SelectMany(lines => Compare(lines.Key, [.. lines], [.. hosted[lines.Key]])),
        ];
        if (violation is not null)
        {
            problems.Add($"The hosted run ended in or after {hosted.LastOrDefault()?.Key} with {violation.Name}: {violation.Message}");
        }

        Assert.True(problems.Count == 0, string.Join('\n', problems));
        Prerequisite.Require(real.All(static lines => IsComparable(lines.Key)), "the cases DualMode need IPv6; all others have passed");
    }

    private static string MachineOf(string[] command) => HostedCommandText.Format(new("m", command[0], command[1..]));

    internal static async Task<string[]> RunOnRealSystemAsync(string[] command, string folder)
    {
        // The output goes to a file, because ChildProcess keeps only the last lines.
        string output = Path.Join(folder, "output");
        ChildResult result = await ChildProcess.RunAsync(
            new ChildCommand("/bin/sh", ["-c", "exec \"$@\" > \"$0\" 2>&1", output, .. command], folder, RealTime.NoTimeout),
            TestContext.Current.CancellationToken);
        string[] lines = await File.ReadAllLinesAsync(output, TestContext.Current.CancellationToken);
        Assert.True(result.Succeeded, $"The real run ended with exit code {result.ExitCode}:\n{string.Join('\n', lines.TakeLast(30))}");
        return lines;
    }
}
