using System.CommandLine;
using SimGraph.Replication.Access;
using SimGraph.Runtime;

namespace SimGraph.Server;

/// <summary>The option that gives a command its token. It names a file, because every account can read a command line.</summary>
internal sealed class TokenArgument
{
    private const int LengthMax = 4096;

    private readonly Option<string?> _file = new("--token-file")
    {
        Description = "File that contains only the token, for a cluster with --http-tokens.",
    };

    public void AddTo(Command command) => command.Options.Add(_file);

    /// <summary>Returns a platform that presents the token, if there is one.</summary>
    /// <exception cref="FormatException">The file cannot be read, or does not contain exactly one token.</exception>
    public IPlatform PresentOn(IPlatform platform, ParseResult parsed) =>
        parsed.GetValue(_file) is { } path ? Credential.FromToken(Read(path)).PresentedOn(platform) : platform;

    private static string Read(string path)
    {
        try
        {
            // The file may be a pipe, which has no length.
            using var reader = new StreamReader(path);
            char[] text = new char[LengthMax];
            string token = new string(text, 0, reader.ReadBlock(text)).Trim();
            return token.Length > 0 && !token.Contains('\n', StringComparison.Ordinal)
                ? token
                : throw new FormatException($"--token-file {path}: expected one line with the token itself, not the nodes' list of hashes");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new FormatException($"--token-file {path}: {exception.Message}", exception);
        }
    }
}
