using SimGraph.Soak.Startup;
using Xunit;

namespace SimGraph.Tests.Soak;

public sealed class RuntimeSettingsTests
{
    private const string Precompiled = "DOTNET_ADDITIONAL_DEPS=/tool/copies.json";

    [Theory]
    [InlineData("run --seeds 300", false)]
    [InlineData("run --time 1h", false)]
    [InlineData("repro 3", true)]
    [InlineData("shrink 3", true)]
    [InlineData("repro 3 --stacks", false)]
    [InlineData("repro 3 --picture=3.html", false)]
    [InlineData("repro 3 --until 9 --break", false)]
    [InlineData("coyote", false)]
    [InlineData("host", false)]
    [InlineData("test", false)]
    public void Precompiled_code_is_used_for_short_commands_that_show_no_stacks_and_rewrite_nothing(string command, bool isUsed)
    {
        string[] args = command.Split(' ');
        Assert.Equal(isUsed, RuntimeSettings.For(args, "/tool/copies.json").Contains(Precompiled));
        Assert.DoesNotContain(RuntimeSettings.NameOf(Precompiled), RuntimeSettings.For(args, null).Select(RuntimeSettings.NameOf));
    }

    [Theory]
    [InlineData("run --time 10m", true)]
    [InlineData("run --cpu-time 1h", true)]
    [InlineData("run --seeds 10000", true)]
    [InlineData("run --seeds 300", false)]
    [InlineData("run --time", false)]
    [InlineData("test --faults", false)]
    public void Only_long_campaigns_profile_their_code(string command, bool profiles) =>
        Assert.Equal(!profiles, RuntimeSettings.For(command.Split(' '), null).Contains("DOTNET_TieredPGO=0"));

    [Fact]
    [LinuxOnly("other systems have no precompiled code")]
    public void A_program_whose_copies_are_removed_runs_its_portable_assemblies()
    {
        DirectoryInfo program = Directory.CreateTempSubdirectory("simgraph-precompiled-");
        try
        {
            string copies = program.CreateSubdirectory("precompiled").FullName;
            File.WriteAllText(Path.Join(copies, "linux-x64.deps.json"), "{}");
            File.WriteAllText(Path.Join(copies, "linux-arm64.deps.json"), "{}");
            Assert.Equal(copies, Path.GetDirectoryName(PrecompiledCode.FindDependencyFile(program.FullName)));

            PrecompiledCode.RemoveFrom(program.FullName);
            Assert.Null(PrecompiledCode.FindDependencyFile(program.FullName));
        }
        finally
        {
            program.Delete(recursive: true);
        }
    }
}
