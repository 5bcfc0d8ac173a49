// A node reloads its token file when it changes. These tests use an in-memory file and virtual time.

using SimGraph.Http.Access;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Http.Access;

public sealed class TokenFileTests
{
    private static readonly TimeSpan ReloadTime = TimeSpan.FromSeconds(3);
    private static readonly string Old = TokenLine.Of("ada", "read", "old");
    private static readonly string New = TokenLine.Of("ada", "read", "new");

    [Fact]
    public void Changed_tokens_take_effect_within_seconds() => Run(Old, async (file, tokens, wait) =>
    {
        Assert.NotNull(tokens.Current.Find("old"));
        file.Text = New;
        await wait(ReloadTime);
        Assert.Null(tokens.Current.Find("old"));
        Assert.NotNull(tokens.Current.Find("new"));
    });

    [Fact]
    public void Only_the_valid_lines_of_an_invalid_file_are_in_force_and_it_is_logged_once()
    {
        List<string> log = Run(Old, async (file, tokens, wait) =>
        {
            file.Text = $"{New}\nada owner x";
            await wait(10 * ReloadTime);
            Assert.Null(tokens.Current.Find("old"));
            Assert.NotNull(tokens.Current.Find("new"));
            file.Text = New;
            await wait(ReloadTime);
            Assert.NotNull(tokens.Current.Find("new"));
        });
        Assert.Single(log, static line => line.Contains("tokens:2: there is no role 'owner'", StringComparison.Ordinal));
        Assert.Single(log, static line => line.Contains("1 HTTP tokens are in force", StringComparison.Ordinal));
    }

    [Fact]
    public void A_file_that_cannot_be_read_revokes_every_token_and_is_logged_once()
    {
        List<string> log = Run(Old, async (file, tokens, wait) =>
        {
            file.Text = null;
            await wait(10 * ReloadTime);
            Assert.Equal(0, tokens.Current.Count);
            file.Text = New;
            await wait(ReloadTime);
            Assert.NotNull(tokens.Current.Find("new"));
        });
        Assert.Single(log, static line => line.Contains("are in force: the file is gone", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("# OLD", false)]
    [InlineData("OLD x", false)]
    [InlineData("OLD\nOLD", false)]
    [InlineData("", true)]
    public void No_content_keeps_a_token_that_it_does_not_grant(string text, bool keepsChanging) => Run(Old, async (file, tokens, wait) =>
    {
        (file.Text, file.Grows) = (text.Replace("OLD", Old, StringComparison.Ordinal), keepsChanging);
        await wait(ReloadTime);
        Assert.Null(tokens.Current.Find("old"));
    });

    [Fact]
    public void A_partially_written_file_is_not_loaded() => Run(Old, async (file, tokens, wait) =>
    {
        // Each read finds one more line.
        file.Grows = true;
        await wait(ReloadTime);
        Assert.Equal(1, tokens.Current.Count);
        file.Grows = false;
        await wait(ReloadTime);
        Assert.Equal(1 + file.Reads, tokens.Current.Count);
    });

    [Fact]
    public void Startup_fails_with_invalid_tokens()
    {
        RunResult result = Worlds.Run(1, async (world, _) =>
        {
            (Machine machine, IPlatform platform) = await Worlds.BootIdleAsync(world, "n1");
            FormatException exception = await Assert.ThrowsAsync<FormatException>(
                () => TokenFile.OpenAsync(platform, "tokens", static _ => Task.FromResult("ada"), CancellationToken.None));
            Assert.StartsWith("tokens:1: ", exception.Message, StringComparison.Ordinal);
            await machine.StopAsync(Worlds.StopTimeout);
        });
        Assert.Null(result.Violation);
    }

    /// <summary>Returns the log. The run fails if anything leaks after the token file is stopped.</summary>
    private static List<string> Run(string text, Func<EditedFile, TokenFile, Func<TimeSpan, Task>, Task> test)
    {
        var log = new List<string>();
        RunResult result = Worlds.Run(
            1,
            async (world, harness) =>
            {
                (Machine machine, IPlatform platform) = await Worlds.BootIdleAsync(world, "n1");
                var file = new EditedFile { Text = text };
                TokenFile tokens = await TokenFile.OpenAsync(platform, "tokens", file.ReadAsync, CancellationToken.None);
                await test(file, tokens, time => harness.Clock.DelayAsync(time, CancellationToken.None));
                await tokens.StopAsync();
                await machine.StopAsync(Worlds.StopTimeout);
            },
            options => options with { TraceListener = record => log.Add(record.Text ?? string.Empty) });
        Assert.Null(result.Violation);
        return log;
    }

    private sealed class EditedFile
    {
        /// <summary>Null if the file does not exist.</summary>
        public string? Text { get; set; }

        public bool Grows { get; set; }

        /// <summary>The number of reads while the file was growing.</summary>
        public int Reads { get; private set; }

        public Task<string> ReadAsync(CancellationToken cancellation)
        {
            if (Grows)
            {
                Text += $"\n{TokenLine.Of("more", "read", $"{Reads++}")}";
            }

            return Task.FromResult(Text ?? throw new IOException("the file is gone"));
        }
    }
}
