using Mono.Cecil;
using SimGraph.Simulation.Exploration;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

public sealed class UserScenarioTests
{
    [Fact]
    public void Scenarios_of_an_assembly_are_listed()
    {
        using var folder = new TemporaryFolder();
        string assembly = UserAssembly.Write(folder.Path, "First");
        CommandRun run = CommandRun.Of([], "scenarios", "--assembly", assembly);
        Assert.Equal((0, $"mine  for tests: First\n", string.Empty), (run.ExitCode, run.Out, run.Error));
    }

    [Fact]
    public void The_only_scenario_of_an_assembly_needs_no_name_and_printed_commands_repeat_its_failure()
    {
        using var folder = new TemporaryFolder();
        string assembly = UserAssembly.Write(folder.Path, "First");
        CommandRun run = CommandRun.Of([], "run", "--assembly", assembly, "--seeds", "3", "--from", "11", "--artifacts", folder.Path);
        Assert.Equal((2, string.Empty), (run.ExitCode, run.Error));
        Assert.Contains($"repro 11 --scenario mine --profile swarm --assembly {assembly}", run.Out, StringComparison.Ordinal);
        Assert.Equal(2, CommandRun.Of([], "repro", "11", "--scenario", "mine", "--profile", "swarm", "--assembly", assembly).ExitCode);
        CommandRun replay = CommandRun.Of([], "repro", Directory.GetFiles(folder.Path, "*.simgraph").Single(), "--assembly", assembly);
        Assert.Contains("Came back: test.failing, and every step is as recorded.", replay.Out, StringComparison.Ordinal);
        Assert.DoesNotContain("The code is not the recorded run's", replay.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void A_file_that_is_not_an_assembly_with_valid_scenarios_is_refused()
    {
        using var folder = new TemporaryFolder();
        string text = Path.Combine(folder.Path, "text.dll");
        File.WriteAllText(text, "text");
        Refuse(Path.Combine(folder.Path, "missing.dll"), "there is no file");
        Refuse(text, "is not a .NET assembly");
        Refuse(UserAssembly.Write(folder.Path), "has no scenario");

        // Use a separate folder, because the runtime caches a loaded assembly by its path.
        using var other = new TemporaryFolder();
        Refuse(UserAssembly.Write(other.Path, "First", "Second"), "has two scenarios named 'mine': First, Second");
    }

    [Fact]
    public void An_assembly_for_a_later_runtime_is_refused_with_the_way_to_run_it()
    {
        using var folder = new TemporaryFolder();
        string assembly = Path.Combine(folder.Path, "Later.dll");
        using ModuleDefinition module = ModuleDefinition.CreateModule("Later.dll", ModuleKind.Dll);
        module.AssemblyReferences.Add(new AssemblyNameReference("System.Runtime", new Version(99, 0, 0, 0)));
        module.Write(assembly);
        Refuse(assembly, "with .NET 99 installed, set DOTNET_ROLL_FORWARD=LatestMajor");
    }

    [Fact]
    [LinuxOnly("Windows reads the version from a native resource, which the emitted assembly lacks")]
    public void An_assembly_that_was_built_with_another_version_of_the_simulator_is_refused()
    {
        using var folder = new TemporaryFolder();
        UserAssembly.WriteSimulator(folder.Path, "0.1.7+commit");
        Refuse(UserAssembly.Write(folder.Path, "First"), "was built with SimGraph.Simulation 0.1.7, and this is simgraph ");
    }

    /// <summary>Packages have a version from git, and the tool of a clone has none.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Another_version_of_the_simulator_is_accepted_only_with_the_same_sources(bool hasSameSources)
    {
        using var folder = new TemporaryFolder();
        using ModuleDefinition own = ModuleDefinition.ReadModule(typeof(IScenario).Assembly.Location);
        byte[] hash = own.Resources.OfType<EmbeddedResource>().Single(static one => one.Name == "SourceHash").GetResourceData();
        using var packed = ModuleDefinition.CreateModule("SimGraph.Simulation.dll", ModuleKind.Dll);
        packed.Resources.Add(new EmbeddedResource("SourceHash", ManifestResourceAttributes.Public, hasSameSources ? hash : hash[1..]));
        packed.Write(Path.Combine(folder.Path, packed.Name));

        CommandRun run = CommandRun.Of([], "scenarios", "--assembly", UserAssembly.Write(folder.Path, "First"));

        Assert.Equal((hasSameSources ? 0 : 1, !hasSameSources), (run.ExitCode, run.Error.Contains("other code", StringComparison.Ordinal)));
    }

    /// <summary>All clones have one version, and so can the packages of two branches.</summary>
    [Fact]
    public void The_same_version_of_the_simulator_is_refused_with_other_sources()
    {
        using var folder = new TemporaryFolder();
        using ModuleDefinition other = ModuleDefinition.ReadModule(typeof(IScenario).Assembly.Location);
        other.Resources.Remove(other.Resources.Single(static one => one.Name == "SourceHash"));
        other.Resources.Add(new EmbeddedResource("SourceHash", ManifestResourceAttributes.Public, "other"u8.ToArray()));
        other.Write(Path.Combine(folder.Path, other.Name));

        Refuse(UserAssembly.Write(folder.Path, "First"), "which has other code; build both from one commit");
    }

    private static void Refuse(string assembly, string problem)
    {
        foreach (string command in (string[])["run", "explore", "repro 1", "shrink 1", "cause 1", "scenarios"])
        {
            CommandRun.Of([], [.. command.Split(' '), "--assembly", assembly]).AssertIsUsageError(problem);
        }
    }
}
