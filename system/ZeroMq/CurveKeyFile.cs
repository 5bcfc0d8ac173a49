using System.Security.Cryptography;
using System.Text;

namespace SimGraph.ZeroMq;

/// <summary>
/// Text files with CURVE keys. Each line has the key type, the key in Base64 and an optional comment. The type lets a reader refuse a
/// secret key where a public one is expected. Error messages never quote a file's content.
/// </summary>
public static class CurveKeyFile
{
    private const string SecretType = "curve-secret";
    private const string PublicType = "curve-public";
    private const int FileBytesMax = 1024 * 1024;

    /// <summary>Writes a new secret key, which only the owner can read, and its public key. Returns the path of the public key.</summary>
    /// <param name="path">The file of the secret key. The file of the public key has <c>.pub</c> appended.</param>
    /// <exception cref="IOException">One of the files exists, or cannot be written.</exception>
    public static string Generate(string path)
    {
        ArgumentException.ThrowIfNullOrEmpty(path);
        string publicPath = path + ".pub";
        if (Array.Find([path, publicPath], Path.Exists) is { } existing)
        {
            throw new IOException($"{existing} exists; a key is never overwritten");
        }

        byte[] secret = RandomNumberGenerator.GetBytes(CurveKeys.KeyBytes);
        Write(path, SecretType, secret);
        Write(publicPath, PublicType, CurveKeys.PublicKeyOf(secret));
        return publicPath;
    }

    /// <summary>Reads a file with one secret key.</summary>
    /// <exception cref="FormatException">The file cannot be read, or has other content.</exception>
    public static byte[] ReadSecret(string path) => Read(path, SecretType, keysMax: 1)[0];

    /// <summary>Reads a file with at least one public key, and at most <paramref name="keysMax"/>.</summary>
    /// <exception cref="FormatException">The file cannot be read, or has other content.</exception>
    public static IReadOnlyList<byte[]> ReadPublic(string path, int keysMax = CurveKeys.PeersMax) => Read(path, PublicType, keysMax);

    private static void Write(string path, string type, byte[] key)
    {
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (type == SecretType && !OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        using var file = new FileStream(path, options);
        file.Write(Encoding.ASCII.GetBytes($"{type} {Convert.ToBase64String(key)}\n"));
        file.Flush(flushToDisk: true);
    }

    private static List<byte[]> Read(string path, string type, int keysMax)
    {
        var keys = new List<byte[]>();
        string[] lines = ReadText(path).Split('\n');
        for (int i = 0; i < lines.Length; i++)
        {
            string[] words = lines[i].Split([' ', '\t', '\r'], 3, StringSplitOptions.RemoveEmptyEntries);
            if (words.Length > 0 && !words[0].StartsWith('#'))
            {
                byte[] key = Parse(words, type, $"{path}, line {i + 1}");
                keys.Add(keys.Count < keysMax ? key : throw new FormatException($"{path} has too many keys: the limit is {keysMax}"));
            }
        }

        return keys.Count > 0 ? keys : throw new FormatException($"{path} has no key");
    }

    private static byte[] Parse(string[] words, string type, string location)
    {
        if (words[0] != type && words[0] is SecretType or PublicType)
        {
            throw new FormatException($"{location}: expected a {type} key, found a {words[0]} key");
        }

        byte[] key = new byte[CurveKeys.KeyBytes];
        bool isValid = words[0] == type && words.Length > 1 && Convert.TryFromBase64String(words[1], key, out int length)
            && length == key.Length && (type == SecretType || CurveKeys.IsPublicKey(key));
        return isValid ? key : throw new FormatException($"{location}: expected '{type}' and a valid key of {key.Length} bytes in Base64");
    }

    private static string ReadText(string path)
    {
        try
        {
            using var reader = new StreamReader(path);
            char[] text = new char[FileBytesMax + 1];
            int length = reader.ReadBlock(text);
            return length <= FileBytesMax ? new string(text, 0, length) : throw new FormatException($"{path} is larger than 1 MiB");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new FormatException($"the key file '{path}' cannot be read: {exception.Message}", exception);
        }
    }
}
