using NaCl;
using SimGraph.ZeroMq;
using Xunit;

namespace SimGraph.Tests.ZeroMq;

public sealed class CurveKeyFileTests : IDisposable
{
    private const string Key = "CQAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=";
    private readonly string _directory = Directory.CreateTempSubdirectory("simgraph-").FullName;

    private string KeyPath => Path.Combine(_directory, "key");

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public void A_generated_key_is_private_matches_its_public_key_and_is_never_overwritten()
    {
        string publicPath = CurveKeyFile.Generate(KeyPath);
        Assert.Throws<IOException>(() => CurveKeyFile.Generate(KeyPath));

        byte[] secret = CurveKeyFile.ReadSecret(KeyPath);
        Assert.Equal(Curve25519.ScalarMultiplicationBase(secret), Assert.Single(CurveKeyFile.ReadPublic(publicPath)));
        if (!OperatingSystem.IsWindows())
        {
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(KeyPath));
        }
    }

    [Fact]
    public void Comments_blank_lines_and_windows_line_ends_are_accepted()
    {
        File.WriteAllText(KeyPath, $"\uFEFF# replicas\r\n\r\ncurve-public {Key}\r\n  curve-public\t{Key} the second one");
        Assert.Equal(2, CurveKeyFile.ReadPublic(KeyPath).Count);
    }

    [Theory]
    [InlineData("# none", "has no key")]
    [InlineData("curve-public", "line 1: expected 'curve-public' and a valid key")]
    [InlineData(Key, "line 1: expected 'curve-public' and a valid key")]
    [InlineData("\ncurve-public CQAA", "line 2: expected 'curve-public' and a valid key")]
    [InlineData("curve-public AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=", "a valid key")]
    [InlineData($"curve-secret {Key}", "expected a curve-public key, found a curve-secret key")]
    [InlineData($"curve-public {Key}\ncurve-public {Key}", "too many keys")]
    public void An_invalid_file_is_refused_with_its_cause_and_without_its_content(string content, string cause)
    {
        File.WriteAllText(KeyPath, content);
        string message = Assert.Throws<FormatException>(() => CurveKeyFile.ReadPublic(KeyPath, keysMax: 1)).Message;
        Assert.Contains(cause, message, StringComparison.Ordinal);
        Assert.DoesNotContain(Key, message, StringComparison.Ordinal);
    }
}
