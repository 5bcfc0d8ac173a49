// The key lies beside the token file, so that it needs no option and is distributed in the same way. It cannot be derived from that file,
// whose hashes are no secret.

using System.Security.Cryptography;
using System.Text;
using Microsoft.Extensions.Logging;
using SimGraph.Replication.Access;
using SimGraph.Replication.Node;
using SimGraph.Server.Http;

namespace SimGraph.Server;

/// <summary>Reads the member key of a node with tokens, and creates it if it is missing.</summary>
internal static class MemberKeyFile
{
    private const int SecretDigits = 64;

    /// <exception cref="IOException">The key cannot be read, or cannot be created although the node has other members.</exception>
    /// <exception cref="FormatException">The file has no valid key.</exception>
    public static MemberKey Open(HttpFrontOptions? http, ReplicaOptions node, ILogger logger)
    {
        if (http?.TokensPath is not { } tokens)
        {
            return MemberKey.None;
        }

        // A token file that is missing is reported first, and leaves no key behind.
        File.OpenRead(tokens).Dispose();
        string path = $"{tokens}.key";
        if (!File.Exists(path))
        {
            string secret = RandomNumberGenerator.GetHexString(SecretDigits, lowercase: true);
            try
            {
                Create(path, secret);
                ServerLog.MemberKeyCreated(logger, path);
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                // Another node on this machine may have been faster. A sole node has to recognize only itself.
                if (!File.Exists(path))
                {
                    return node.Members.Keys.Union(node.VotersToFind).SequenceEqual([node.Self])
                        ? MemberKey.Parse(secret, path, http.IsNodePortOpen)
                        : throw new IOException(
                            $"the member key '{path}' is missing, and cannot be created ({exception.Message}): "
                                + "write the output of 'openssl rand -hex 32' to it, the same on every member", exception);
                }
            }
        }

        return MemberKey.Parse(File.ReadAllText(path), path, http.IsNodePortOpen);
    }

    /// <summary>The file appears whole, and never replaces another.</summary>
    private static void Create(string path, string secret)
    {
        string temporary = $"{path}.{Path.GetRandomFileName()}";
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        using var file = new FileStream(temporary, options);
        try
        {
            file.Write(Encoding.ASCII.GetBytes($"{secret}\n"));
            file.Flush(flushToDisk: true);
            file.Dispose();
            File.Move(temporary, path, overwrite: false);
        }
        finally
        {
            File.Delete(temporary);
        }
    }
}
