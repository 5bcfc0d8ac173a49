using System.Collections;
using System.Security.Cryptography;
using System.Text;
using SimGraph.Simulation.TextFiles;

namespace SimGraph.Hosting.Model.Plans;

/// <summary>Lets a replay notice changes of the inputs that no build covers.</summary>
/// <param name="Files">Of the Compose files; null if they cannot be read.</param>
/// <param name="Variables">Of the environment variables; null if no program inherits them.</param>
internal sealed record InputChecksums(string? Files, string? Variables)
{
    // Short, because the inputs may have secrets.
    private const int Bytes = 2;

    public static InputChecksums Of(HostedSystem system) => new(OfFiles(system.Files), system.Rules.HasContainers ? null : OfVariables());

    private static string? OfFiles(IEnumerable<string> paths)
    {
        try
        {
            return ChecksumOf(paths.Select(static path => TextFile.Read(File.ReadAllBytes(path), path).ReplaceLineEndings("\n")));
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or UsageException)
        {
            return null;
        }
    }

    private static string OfVariables()
    {
        // A shell changes these between two commands.
        IEnumerable<string> variables =
            from DictionaryEntry variable in Environment.GetEnvironmentVariables()
            where variable.Key is not ("_" or "PWD" or "OLDPWD" or "SHLVL")
            select $"{variable.Key}={variable.Value}";
        return ChecksumOf(variables.Order(StringComparer.Ordinal));
    }

    private static string ChecksumOf(IEnumerable<string> texts) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\0', texts))), 0, Bytes);
}
