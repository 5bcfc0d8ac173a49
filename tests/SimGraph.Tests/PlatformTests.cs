using System.Reflection;
using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using SimGraph.Hosting;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Patching;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Testing;
using SimGraph.Soak;
using SimGraph.Tests.Hosting;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests;

/// <summary>The behaviour on Windows and macOS, as far as any platform can check it.</summary>
public sealed class PlatformTests
{
    private const string Sentence =
        "Hosting needs Linux on x64 or arm64, so run this in WSL 2 or in the development container (docs/reference/limits.md).";

    private static readonly HostingPlatform Windows = new(IsLinux: false, Architecture.X64);

    [Theory]
    [InlineData(true, Architecture.X64, true)]
    [InlineData(true, Architecture.Arm64, true)]
    [InlineData(true, Architecture.Arm, false)]
    [InlineData(false, Architecture.X64, false)]
    [InlineData(false, Architecture.Arm64, false)]
    public void Only_Linux_can_host(bool isLinux, Architecture processor, bool canHost) =>
        Assert.Equal(canHost, new HostingPlatform(isLinux, processor).CanHost);

    [Theory]
    [InlineData("host missing.yaml")]
    [InlineData("host --machine me=Missing.csproj --seed 1")]
    [InlineData("host --shipped")]
    [InlineData("test Missing.csproj")]
    [InlineData("soak --compose missing.yaml")]
    [InlineData("soak --tests Missing.csproj")]
    public void A_hosting_command_says_in_one_sentence_how_to_get_Linux_before_it_reads_its_input(string command) =>
        Assert.Equal((1, string.Empty, $"simgraph: {Sentence}{Environment.NewLine}"), RunOnWindows(command.Split(' ')));

    [Fact]
    public void A_soak_session_of_scenarios_needs_no_hosting() =>
        Assert.Contains("no scenario 'missing'", RunOnWindows("soak", "--scenario", "missing").Error, StringComparison.Ordinal);

    [Fact]
    public async Task The_hosting_API_throws_the_same_sentence()
    {
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        var world = new HostedWorld { Platform = Windows };
        Func<Task>[] calls =
        [
            () => Task.FromResult(world.Add("me", new HostedProgram("Missing.dll"))),
            () => world.ExploreAsync(seeds: 100, cancellationToken: cancellation),
            () => world.RunAsync(1, cancellation),
            () => world.ReplayAsync(new HostedCase { Seed = 1 }, cancellation),
        ];
        foreach (Func<Task> call in calls)
        {
            Assert.Equal(Sentence, (await Assert.ThrowsAsync<PrivateRuntimeException>(call)).Message);
        }
    }

    [Theory]
    [InlineData(@"C:\src\Tests.exe", @"C:\src\Tests.exe")]
    [InlineData(@"C:\Ada L\Tests.exe", @"& ""C:\Ada L\Tests.exe""")]
    [InlineData(@"C:\R&D\Tests.exe", @"& ""C:\R&D\Tests.exe""")]
    [InlineData(@"C:\$it's\Tests.exe", @"& 'C:\$it''s\Tests.exe'")]
    public void A_program_is_quoted_for_PowerShell(string path, string expected) =>
        Assert.Equal(expected, PowerShellSyntax.Call(PowerShellSyntax.Quote(path)));

    [Fact]
    public void A_variable_is_quoted_for_PowerShell() =>
        Assert.Equal(@"$env:FILE='C:\O''Neil'; ", PowerShellSyntax.Assign("FILE", @"C:\O'Neil"));

    [Fact]
    public void The_file_name_of_a_run_has_no_forbidden_characters() =>
        Assert.Equal("shop/Cart_int___-swarm-1", RunFileName.Without([.. "<>:?/"], "shop/Cart<int>:?-swarm-1"));

    [Fact]
    public void The_tests_of_hosting_are_skipped_except_on_Linux()
    {
        Type testClass = typeof(PatchingRefusalTests);
        MethodInfo test = testClass.GetMethod(nameof(PatchingRefusalTests.A_renamed_private_field_is_reported))!;
        Assert.Null(LinuxOnlyAttribute.SkipReasonOf(testClass, test, isLinux: true));
        Assert.Matches("^needs Linux: .*hosting", LinuxOnlyAttribute.SkipReasonOf(testClass, test, isLinux: false));
    }

    [Fact]
    public void No_test_skips_itself_because_of_the_operating_system() => Assert.DoesNotContain(
        SourcesIn("tests").Concat(SourcesIn("properties")),
        static file => Regex.IsMatch(File.ReadAllText(file), @"Assert\.Skip\w*\([^;]*OperatingSystem\.Is"));

    private static string[] SourcesIn(string folder) =>
        Directory.GetFiles(RepositoryFiles.Find(folder), "*.cs", SearchOption.AllDirectories);

    private static (int ExitCode, string Out, string Error) RunOnWindows(params string[] arguments)
    {
        using var output = new StringWriter();
        using var error = new StringWriter();
        Terminal terminal = Terminal.Of(output, error, isInteractive: false, CancellationToken.None) with { Platform = Windows };
        int exitCode = new SimGraphApp([ExplorationScenario.Sound()], terminal).Run(arguments);
        return (exitCode, output.ToString(), error.ToString());
    }
}
