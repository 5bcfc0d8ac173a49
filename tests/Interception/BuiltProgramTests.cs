using System.Runtime.Loader;
using SimGraph.Checks;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>A machine boots a program as it is built. The program is that of <c>tests/Programs/Diary</c>.</summary>
public sealed class BuiltProgramTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);
    private static readonly string OldPath = RepositoryFiles.OutputOf("tests/Programs/Diary/OldDiary", "Diary");

    [Fact]
    public void Each_program_has_its_own_settings_packages_arguments_and_files() => Runs.Passing(static async (world, _) =>
    {
        world.AddMachine("new", new()).Boot(new BuiltProgram("Diary", "--Colour=red"));
        Dictionary<string, string> variables = new() { ["Owner"] = "shop" };
        world.AddMachine("old", new()).Boot(new BuiltProgram("OldDiary") { Variables = variables });
        await Task.Delay(1000);

        using var http = new HttpClient(new SocketsHttpHandler { AutomaticDecompression = System.Net.DecompressionMethods.All });
        Assert.Equal("new 0.11.6.0 red  1", await http.GetStringAsync("http://new/about"));
        Assert.Equal("old 0.11.5.0  shop 1", await http.GetStringAsync("http://old/about"));
        Assert.StartsWith("Dear diary", await http.GetStringAsync("http://new/title.txt"), StringComparison.Ordinal);
    });

    [Fact]
    public void Another_build_finds_the_files_of_the_earlier_one() => Runs.Passing(static async (world, _) =>
    {
        Machine server = world.AddMachine("server", new());
        Incarnation old = server.Boot(new BuiltProgram(OldPath));
        await Task.Delay(1000);
        Assert.Equal("first;", await AddAsync("first"));

        await server.StopAsync(Limit);
        server.Boot(new BuiltProgram("Diary"));
        await Task.Delay(1000);

        Assert.Equal((0, "first;second;"), ((await old.Exited).Code, await AddAsync("second")));
        using var http = new HttpClient();
        Assert.StartsWith("new", await http.GetStringAsync("http://server/about"), StringComparison.Ordinal);
    });

    [Theory]
    [InlineData("Diary", "describe", 0, "app/Diary.dll job describe;same assembly;same type;exit handler;")]
    [InlineData("OldDiary", "describe", 0, "app/Diary.dll job describe;same assembly;same type;exit handler;")]
    [InlineData("Diary", "thread", 0, "foreground thread;exit handler;")]
    [InlineData("Diary", "signal", 0, "signal;exit handler;")]
    [InlineData("Diary", "open", 0, "exit handler;")]
    [InlineData("Diary", "wait", 0, "exit handler;")]
    [InlineData("Diary", "sleep", 143, "")]
    [InlineData("Diary", "fail", 3, "exit handler;")]
    [InlineData("Diary", "throw", null, "")]
    public void A_program_ends_as_on_Linux(string program, string job, int? code, string log) => Runs.Passing(async (world, _) =>
    {
        Machine machine = world.AddMachine("worker", new());
        machine.ExpectsFailure = _ => job is "fail" or "throw";
        Incarnation process = machine.Boot(new BuiltProgram(program, "job", job));
        await Task.Delay(10_000);
        await machine.StopAsync(Limit);

        string? written = null;
        await machine.Boot((_, _) => Task.FromResult(written = File.Exists("/app/log.txt") ? File.ReadAllText("/app/log.txt") : "")).Exited;
        Assert.Equal((code, log), ((await process.Exited).Code, written));
    });

    [Fact]
    public void A_program_finds_its_own_assemblies_although_a_command_has_entered_the_context_of_the_tests()
    {
        using AssemblyLoadContext.ContextualReflectionScope ofCommand = AssemblyLoadContext.Default.EnterContextualReflection();

        Each_program_has_its_own_settings_packages_arguments_and_files();
    }

    [Fact]
    public void A_forgotten_task_is_a_leak_in_a_scenario_too() => Assert.Equal("leak.outlived-stop", Runs.Of(static async (world, _) =>
    {
        Machine server = world.AddMachine("server", new());
        server.Boot(new BuiltProgram("Diary", "--Forgets=1"));
        await Task.Delay(1000);
        await AddAsync("entry");
        await server.StopAsync(Limit);
    }).Violation?.Name);

    [Fact]
    public void A_function_that_only_a_package_awaits_ends_with_the_process() => Runs.Passing(static async (world, _) =>
    {
        Machine server = world.AddMachine("server", new());
        server.Boot(new BuiltProgram("Diary"));
        await Task.Delay(1000);
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(1) };
        await Assert.ThrowsAsync<TaskCanceledException>(() => http.GetAsync("http://server/slow"));
        await server.StopAsync(Limit);
    });

    [Fact]
    public void An_exit_code_is_a_failure() => Assert.Contains(
        "the exit code 3",
        Runs.Of(static (world, _) => world.AddMachine("worker", new()).Boot(new BuiltProgram("Diary", "job", "fail")).Exited)
            .Violation?.Message,
        StringComparison.Ordinal);

    [Fact]
    public void A_run_of_two_builds_under_faults_repeats()
    {
        static ulong Run() => Runs.Passing(static async (world, harness) =>
        {
            Machine[] machines = [world.AddMachine("server", new()), world.AddMachine("old", new())];
            machines[0].Boot(new BuiltProgram("Diary"));
            machines[1].Boot(new BuiltProgram("OldDiary"));
            await RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(10), machines);
            await Task.Delay(1000);
            Assert.Equal("entry;", await AddAsync("entry"));
        }).Hash;

        Assert.Equal(Run(), Run());
    }

    [Theory]
    [InlineData("Needs", 0, null)]
    [InlineData("Needs", 1000, "unhandled.IndexOutOfRangeException")]
    [InlineData("Guesses", 0, null)]
    public void Random_faults_restart_a_program_that_gives_up_at_its_start_unless_that_is_a_mistake(
        string setting, int reads, string? violation)
    {
        RunResult result = Runs.Of(async (world, harness) =>
        {
            Machine peer = world.AddMachine("peer", new()), server = world.AddMachine("server", new());
            peer.Boot(new BuiltProgram("Diary"));
            peer.Crash();
            server.Boot(new BuiltProgram("Diary", $"--{setting}=http://peer/about", $"--Reads={reads}"));
            await RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(2), [server], new() { Kinds = [MachineFaultKind.ClockDrift] });
            peer.Restart();
            await Task.Delay(10_000);
            Assert.Equal("entry;", await AddAsync("entry"));
        });

        Assert.Equal((violation, true), (result.Violation?.Name, result.Counters.GetValueOrDefault("restarts") > 1));
    }

    [Theory]
    [InlineData(MachineFaultKind.Crash, "liveness.no-recovery")]
    [InlineData(MachineFaultKind.ClockDrift, null)]
    public void A_server_must_not_stop_itself_because_of_a_fault(MachineFaultKind kind, string? violation) => Assert.Equal(
        violation,
        Runs.Of(async (world, harness) =>
        {
            Machine peer = world.AddMachine("peer", new()), server = world.AddMachine("server", new());
            peer.Boot(new BuiltProgram("Diary"));
            server.Boot(new BuiltProgram("Diary", "--Relays=http://peer/about"));
            await Task.Delay(1000);
            using var http = new HttpClient();
            Task faults = RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(20), [peer], new() { Kinds = [kind] });
            for (; !faults.IsCompleted; await Task.Delay(500))
            {
                await Record.ExceptionAsync(() => http.GetStringAsync("http://server/relay"));
            }

            await faults;
        }).Violation?.Name);

    [Theory]
    [InlineData("Dairy", "(Diary, OldDiary, SimGraph.")]
    [InlineData("OrdinaryLibrary", "with an entry point")]
    [InlineData("expected.txt", "with an entry point")]
    [InlineData(".", "is a folder")]
    public void A_wrong_name_is_refused_with_its_cause(string name, string cause) =>
        Assert.Contains(cause, Assert.Throws<ArgumentException>(() => new BuiltProgram(name)).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("Microsoft.NETCore.App", "99.0.0", "needs Microsoft.NETCore.App 99.0.0")]
    [InlineData("Microsoft.WindowsDesktop.App", "8.0.0", "needs Microsoft.WindowsDesktop.App 8.0.0")]
    [InlineData(null, null, "has no Diary.runtimeconfig.json")]
    public void A_program_whose_framework_is_missing_is_refused(string? framework, string? version, string cause)
    {
        using var folder = new TemporaryFolder();
        string program = Path.Join(folder.Path, "Diary.dll");
        File.Copy(OldPath, program);
        File.WriteAllText(
            Path.ChangeExtension(program, framework is null ? "txt" : "runtimeconfig.json"),
            $$"""{ "runtimeOptions": { "frameworks": [{ "name": "{{framework}}", "version": "{{version}}" }] } }""");

        A_wrong_name_is_refused_with_its_cause(program, cause);
    }

    [Fact]
    [LinuxOnly("Windows cannot delete an assembly that is loaded")]
    public void The_copies_of_a_program_that_is_gone_are_deleted()
    {
        static string[] CopiesAfterNewBuild()
        {
            using var folder = new TemporaryFolder();
            File.Copy(OldPath, Path.Join(folder.Path, "Passing.dll"));
            File.Copy(OldPath, Path.Join(folder.Path, "Diary.dll"));
            File.WriteAllText(Path.Join(folder.Path, "Passing.runtimeconfig.json"), "{}");
            _ = new BuiltProgram(Path.Join(folder.Path, "Passing.dll"));
            return Directory.GetDirectories(Path.Join(AppContext.BaseDirectory, "simgraph-runtime", "programs"), "Passing-*");
        }

        Assert.NotEqual(Assert.Single(CopiesAfterNewBuild()), Assert.Single(CopiesAfterNewBuild()));
    }

    [Fact]
    public void A_test_that_holds_a_program_is_identified_by_its_name_and_arguments_alone()
    {
        static string IdentityOf(string name, params string[] arguments) => ScenarioIdentity.HashOf([new BuiltProgram(name, arguments)]);

        Assert.Equal(ScenarioIdentity.HashOf(["Diary", (string[])["job"]]), IdentityOf("Diary", "job"));
        Assert.NotEqual(IdentityOf("Diary"), IdentityOf("OldDiary"));
    }

    [Fact]
    public void A_stop_test_of_a_sound_program_passes() => VerdictOnly.Run(
        10, static () => StopTest.Run(new BuiltProgram("Diary"), new() { Client = static (_, token) => AddAsync("entry", token) }));

    [Theory]
    [InlineData("Diary")]
    [InlineData("OldDiary")]
    public void A_stop_test_finds_the_line_of_a_forgotten_task(string program)
    {
        void Test() =>
            StopTest.Run(new BuiltProgram(program, "--Forgets=1"), new() { Client = static (_, token) => AddAsync("entry", token) });

        SimulationFailedException failure = Assert.Throws<SimulationFailedException>(() => VerdictOnly.Run(5, Test));

        Assert.Equal("stop.outlived", failure.Violation?.Name);
        Assert.Contains("EntriesController.cs:35", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_stop_test_does_not_pass_a_program_that_the_signal_kills()
    {
        static void Test() => StopTest.Run(new BuiltProgram("Diary", "job", "sleep"));

        SimulationFailedException failure = Assert.Throws<SimulationFailedException>(static () => VerdictOnly.Run(5, Test));

        Assert.Contains("no stop was checked", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Diary")]
    [InlineData("OldDiary")]
    public void A_check_inside_a_program_ends_the_run(string program)
    {
        RunResult result = Runs.Of(async (world, _) =>
        {
            world.AddMachine("server", new()).Boot(new BuiltProgram(program));
            await Task.Delay(1000);
            await AddAsync("entry");
            await AddAsync("secret");
        });

        Assert.Equal(("diary-has-no-secret", 0), (result.Violation?.Name, result.Probes["diary-has-a-rare-entry"].Hits));
        Assert.Contains("the entry is secret", result.Violation!.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_check_inside_a_function_ends_the_run_although_a_test_has_called_it_before()
    {
        Check.Always(false, "outside");

        Assert.Equal("inside", Runs.Failing(static _ => Task.Run(static () => Check.Always(false, "inside"))).Name);
    }

    [Fact]
    public void A_rare_path_is_taken_in_some_runs_and_never_outside()
    {
        static bool IsTaken(int seed) => Runs.Passing(
            static _ => Task.Run(static () => Enumerable.Range(0, 50).Any(static _ => Check.Buggify("small-batch"))), (ulong)seed)
            .Faults.ContainsKey("chance-point.small-batch");

        Assert.InRange(Enumerable.Range(1, 40).Count(IsTaken), 3, 20);
        Assert.DoesNotContain(true, Enumerable.Range(0, 50).Select(static _ => Check.Buggify("small-batch")));
    }

    [Fact]
    public void A_pass_names_a_condition_that_has_never_held()
    {
        var scenario = new FunctionScenario(
            "test", Runs.OnMachine(static _ => Task.Run(static () => Check.Sometimes(false, "retried"))), new());

        string passed = new TimedTest(scenario, new() { Seeds = 2, RepeatsInNewProcess = false }, new("test")).Run(time: null);

        Assert.Contains("Never reached: retried.", passed, StringComparison.Ordinal);
    }

    [Fact]
    public void A_pass_names_the_checks_of_a_program_that_no_run_has_called()
    {
        var scenario = new FunctionScenario(
            "test", static (world, _) => world.AddMachine("worker", new()).Boot(new BuiltProgram("Diary", "job", "open")).Exited, new());

        string passed = new TimedTest(scenario, new() { Seeds = 1, RepeatsInNewProcess = false }, new("test")).Run(time: null);

        Assert.Contains("Never reached: diary-gives-up, diary-has-a-rare-entry.", passed, StringComparison.Ordinal);
    }

    private static async Task<string> AddAsync(string text, CancellationToken token = default)
    {
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(5) };
        using HttpResponseMessage response = await http.PostAsync($"http://server/entries/{text}", null, token);
        return await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(token);
    }
}
