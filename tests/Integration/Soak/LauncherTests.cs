using System.Diagnostics;
using SimGraph.Soak;
using Xunit;

namespace SimGraph.Tests.Soak;

/// <summary>The script <c>./simgraph</c> builds the tool exactly when it must, and is otherwise invisible.</summary>
[LinuxOnly("the test runs shell scripts")]
public sealed class LauncherTests : IAsyncLifetime
{
    private readonly MockedClone _clone = new();

    public async ValueTask InitializeAsync() => await _clone.CreateAsync();

    public ValueTask DisposeAsync()
    {
        _clone.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData(0, "true")]
    [InlineData(0, "touch system/Log.cs soak/README.md tests/Test.cs soak.db")]
    [InlineData(0, "for name in bin obj artifacts TestResults; do mkdir properties/$name; touch properties/$name/file; done")]
    [InlineData(1, "touch 'simulation/New file.cs'")]
    [InlineData(1, "rm system/Log.cs")]
    [InlineData(1, "mv system/Log.cs system/Wal.cs")]
    [InlineData(1, "echo >> Directory.Build.props")]
    [InlineData(1, "echo >> tests/Directory.Build.props")]
    [InlineData(1, "echo >> global.json")]
    [InlineData(1, "rm -r soak/bin")]
    [InlineData(1, "echo 'echo foreign' > soak/bin/Release/net11.0/simgraph.dll")]
    [InlineData(1, "echo 11.0.200 > ../programs/dotnet.sdk")]
    public async Task Only_a_change_of_the_inputs_or_the_output_causes_a_build(int builds, string change)
    {
        await AssertRunAsync("./simgraph", "one\n", builds: 1);
        await AssertRunAsync($"{change}; ./simgraph; ./simgraph", "one\none\n", builds);
    }

    [Fact]
    public Task An_edit_that_keeps_the_size_and_the_time_is_built() => AssertRunAsync(
        "./simgraph; echo 'echo two' > new; touch -r soak/Program.cs new; mv new soak/Program.cs; ./simgraph", "one\ntwo\n", builds: 2);

    [Fact]
    public Task An_edit_during_the_build_is_built() =>
        AssertRunAsync("DURING_BUILD='echo echo two > soak/Program.cs' ./simgraph", "two\n", builds: 2);

    [Theory]
    [InlineData("exit 3", 1)]
    [InlineData("echo >> system/Log.cs", 1)]
    [InlineData("kill -TERM $PPID", 143)]
    [InlineData("kill -KILL $PPID", 137)]
    public async Task An_unfinished_build_runs_nothing_and_is_repeated(string mishap, int exitCode)
    {
        (int code, string output, _) = await _clone.RunAsync($"DURING_BUILD='{mishap}' ./simgraph");
        Assert.Equal((exitCode, ""), (code, output));
        await AssertRunAsync("./simgraph", "one\n", builds: 1);
    }

    [Fact]
    public async Task A_second_launcher_waits_for_the_build_of_the_first()
    {
        CancellationToken token = TestContext.Current.CancellationToken;
        using TestProcess first = _clone.Start("mkfifo gate; DURING_BUILD='cat gate' ./simgraph");
        Assert.StartsWith("Building", await first.StandardError.ReadLineAsync(token));
        Assert.Equal("compiled", await first.StandardError.ReadLineAsync(token));
        using TestProcess second = _clone.Start("./simgraph");
        Assert.StartsWith("Waiting", await second.StandardError.ReadLineAsync(token));

        await _clone.RunAsync(": > gate");
        Assert.Equal((0, "one\n", ""), await first.ReadToExitAsync());
        Assert.Equal((0, "one\n", ""), await second.ReadToExitAsync());
    }

    [Theory]
    [InlineData("echo 8.0.100 > ../programs/dotnet.sdk")]
    [InlineData("mkdir few; ln -s \"$(command -v dirname)\" few; PATH=$PWD/few")]
    public async Task Without_a_suitable_SDK_it_says_where_to_get_one(string setup)
    {
        (int code, string output, string error) = await _clone.RunAsync($"{setup}; ./simgraph");
        Assert.Equal((1, ""), (code, output));
        Assert.Matches("^simgraph: .*SDK.* https://dotnet.microsoft.com/.*\n$", error);
    }

    [Fact]
    public Task The_tool_has_the_arguments_input_folder_and_exit_code_of_the_caller() => AssertRunAsync(
        """
        echo 'printf "[%s]" "$SIMGRAPH_LAUNCHER" "$@" "$(cat)" "${PWD##*/}"; exit 5' > soak/Program.cs
        ln -s 'a clone/simgraph' ../link; cd ../programs; ln -s ../link tool
        echo input | ./tool 'a b' '' '*' || echo $?
        """,
        "[./tool][a b][][*][input][programs]5\n", builds: 1);

    [Fact]
    public Task The_tool_has_the_environment_of_the_caller() => AssertRunAsync(
        """
        echo 'env | grep -vE "^(SIMGRAPH_LAUNCHER|OLDPWD|SHLVL|_)=" | sort' > soak/Program.cs
        export DOTNET_TieredPGO=1
        [ "$(./simgraph)" = "$(sh soak/Program.cs)" ]
        """,
        "", builds: 1);

    [Theory]
    [InlineData("./simgraph", "--help", "  ./simgraph demo")]
    [InlineData("./simgraph", "run --help", "  ./simgraph run --seeds")]
    [InlineData("/a clone/simgraph", "--unknown", "(see '/a clone/simgraph' --help)")]
    [InlineData("../simgraph", "repro 7 --scenario interleavings-lock-order-inversion", " ../simgraph repro 7 ")]
    public async Task Printed_commands_begin_with_the_launcher(string launcher, string arguments, string expected)
    {
        ProcessStartInfo start = TestProcess.Dotnet("simgraph.dll", arguments.Split(' '));
        start.Environment[Launcher.Variable] = launcher;
        (_, string output, string error) = await TestProcess.RunAsync(start);
        Assert.Contains(expected, output + error);
    }

    private async Task AssertRunAsync(string script, string expected, int builds)
    {
        (int code, string output, string error) = await _clone.RunAsync(script);
        Assert.True(code == 0, $"exit code {code}: {error}");
        Assert.Equal((expected, builds), (output, error.Split('\n').Count(static line => line == "compiled")));
    }
}
