using System.Diagnostics;
using System.Text.Json;
using SimGraph.Hosting.Model.Servers.Redis;
using SimGraph.Soak.Processes;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting;

public sealed class RedisCommandTests
{
    [Fact]
    public async Task Reads_and_writes_agree_with_the_flags_of_the_installed_server()
    {
        JsonElement commands = JsonElement.Parse(await ListCommandsAsync(TestContext.Current.CancellationToken));

        Assert.Contains("SINTER", Flagged("readonly"));
        Assert.All(Flagged("readonly"), static name => Assert.True(RedisCommands.OnlyReads(name)));
        Assert.DoesNotContain(Flagged("write"), RedisCommands.OnlyReads);

        IEnumerable<string> Flagged(string wanted) =>
            from command in commands.EnumerateArray()
            let flags = command[2].EnumerateArray().Select(static flag => flag.GetString())
            where flags.Contains(wanted) && !flags.Contains("module")
            select command[0].GetString()!.ToUpperInvariant();
    }

    [Theory]
    [InlineData("JSON.MGET", true)]
    [InlineData("JSON.FORGET", false)]
    [InlineData("FT.DROPINDEX", false)]
    public void The_command_of_a_module_is_judged_by_its_name(string name, bool reads) =>
        Assert.Equal(reads, RedisCommands.OnlyReads(name));

    private static async Task<string> ListCommandsAsync(CancellationToken cancellation)
    {
        using var folder = new TemporaryFolder();
        string client = InstalledPrograms.Require("redis-cli");
        string[] options = ["--port", "0", "--dir", folder.Path, "--unixsocket", "socket"];
        using Process server =
            Process.Start(new ProcessStartInfo(InstalledPrograms.Require("redis-server"), options) { RedirectStandardOutput = true })!;
        try
        {
            string? line;
            do
            {
                line = await server.StandardOutput.ReadLineAsync(cancellation);
                Assert.NotNull(line);
            }
            while (!line.Contains("ready to accept", StringComparison.OrdinalIgnoreCase));

            var list = new ChildCommand(client, ["-s", "socket", "--json", "COMMAND"], folder.Path, RealTime.NoTimeout);
            return string.Concat((await ChildProcess.RunAsync(list, cancellation)).Out);
        }
        finally
        {
            server.Kill();
            await server.WaitForExitAsync(CancellationToken.None);
        }
    }
}
