// If a program has a certificate that became valid after the epoch, runs start on the day after that. SimGraph looks for certificates in
// volumes, in the program's own and working folders, and where an argument, a variable or appsettings.json names them.

using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Model.Plans;

/// <summary>The time, from <see cref="World.Epoch"/> on, in which the certificates of a run's programs are all valid.</summary>
internal sealed partial record CertificateValidity(DateTimeOffset From, DateTimeOffset Until)
{
    private const long FileBytesMax = 1 << 20;

    /// <summary>Clock faults may set a machine's clock back.</summary>
    private static readonly TimeSpan Margin = TimeSpan.FromMinutes(15);

    public static CertificateValidity Always { get; } = new(World.Epoch, DateTimeOffset.MaxValue);

    /// <summary>
    /// Reads the certificate files that arguments, variables and appsettings files name, and those in volumes, program folders and working
    /// folders. A certificate that is not valid in reality is left out, because a test must have made it so on purpose.
    /// </summary>
    public static CertificateValidity Of(
        IEnumerable<HostedCommand> commands, IEnumerable<string> variables, IEnumerable<ServiceVolume> volumes, DateTimeOffset now)
    {
        string[] mounted = [.. volumes.Select(static volume => volume.Source).OfType<string>().Distinct().Where(Path.Exists)
            .SelectMany(VolumeContent.Of).Where(static one => one.Status.Type == NodeStatus.Regular).Select(static one => one.Real)];
        List<string> candidates = [], passwords = [];
        foreach (HostedCommand command in commands)
        {
            string[] folders = [Path.GetDirectoryName(command.Program)!, command.WorkingFolder ?? Environment.CurrentDirectory];
            string[] files = [.. folders.Where(Directory.Exists).SelectMany(Directory.GetFiles), .. mounted];
            string[] values =
            [
                .. command.Arguments.Concat(variables).Concat(command.Variables).Select(static word => word.Split('=', 2)[^1]),
                .. files.Where(static file => SettingsFile.IsMatch(file)).SelectMany(
                    static file => JsonValue.Matches(File.ReadAllText(file)).Select(static value => value.Groups[1].Value)),
            ];
            IEnumerable<string> named = values.Where(static value => !value.Contains('\0', StringComparison.Ordinal))
                .SelectMany(value => folders.Select(folder => Path.GetFullPath(value, folder)));
            candidates.AddRange(files.Concat(named).Where(static file => CertificateFile.IsMatch(file)));
            passwords.AddRange(values);
        }

        CertificateValidity validity = Always;
        foreach (CertificateValidity one in candidates.Distinct().SelectMany(file => Read(file, passwords))
            .Where(one => one.From <= now && now <= one.Until))
        {
            validity = new(
                one.From + Margin > validity.From ? one.From + Margin : validity.From,
                one.Until < validity.Until ? one.Until : validity.Until);
        }

        return validity;
    }

    // The password of a PKCS #12 file is usually configured beside its path.
    private static CertificateValidity[] Read(string file, List<string> passwords)
    {
        if (new FileInfo(file) is not { Exists: true, Length: > 0 and < FileBytesMax })
        {
            return [];
        }

        bool hasPassword = Path.GetExtension(file).ToUpperInvariant() is ".PFX" or ".P12";
        foreach (string? password in hasPassword ? passwords.Distinct().Prepend(null) : [null])
        {
            try
            {
                using X509Certificate2 certificate = hasPassword ? X509CertificateLoader.LoadPkcs12FromFile(file, password)
                    : X509CertificateLoader.LoadCertificateFromFile(file);
                return [new(certificate.NotBefore, certificate.NotAfter)];
            }
            catch (Exception e) when (e is CryptographicException or IOException or UnauthorizedAccessException)
            {
                // A key file, or another password.
            }
        }

        return [];
    }

    [GeneratedRegex("[.](pem|crt|cer|cert|der|pfx|p12)$", RegexOptions.IgnoreCase)]
    private static partial Regex CertificateFile { get; }

    [GeneratedRegex("/appsettings[^/]*[.]json$")]
    private static partial Regex SettingsFile { get; }

    [GeneratedRegex(@":\s*""([^""]+)""")]
    private static partial Regex JsonValue { get; }
}
