using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Runtime.Production;
using SimGraph.Server.Http;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Server;

public sealed class TokenPathTests
{
    private const int FileBytesMax = 1024 * 1024;

    [Theory]
    [InlineData(FileBytesMax, false)]
    [InlineData(FileBytesMax + 1, true)]
    public async Task A_token_file_may_be_as_long_as_its_limit(int length, bool isTooLong)
    {
        using var folder = new TemporaryFolder();
        string path = Path.Combine(folder.Path, "tokens");
        await File.WriteAllTextAsync(path, new string('#', length), TestContext.Current.CancellationToken);
        var platform = new ProductionPlatform("test", new SocketNetwork(), new FileSystemDisk(folder.Path), NullLoggerFactory.Instance);

        // Both files are refused because they contain no token. Only the reason differs.
        Exception refusal = await Assert.ThrowsAnyAsync<Exception>(() => TokenPath.OpenAsync(platform, path));
        Assert.Equal(isTooLong, refusal.Message.Contains("more than a token file may have", StringComparison.Ordinal));
    }
}
