using System.Security.Cryptography;
using System.Text;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Model.Servers;

/// <summary>Reads the files with which the volumes of a service start.</summary>
internal static class ServiceFiles
{
    /// <summary>Returns the real file or folder that the service sees at a path; null if there is none.</summary>
    public static string? Find(HostedService service, string path)
    {
        path = Normalize(path, service.WorkingFolder);
        return service.Volumes.Select(static volume => (Target: Normalize(volume.Target), volume.Source))
            .Where(volume => $"{path}/".StartsWith($"{volume.Target}/", StringComparison.Ordinal))
            .OrderBy(static volume => volume.Target.Length).LastOrDefault() is ({ } target, { } source)
            && Path.Exists(source + path[target.Length..]) ? source + path[target.Length..] : null;
    }

    /// <summary>Returns null if the service has no such file.</summary>
    public static string? ReadText(HostedService service, string path) => Find(service, path) is { } real && File.Exists(real)
        ? (new FileInfo(real).Length == 0 ? string.Empty : File.ReadAllText(real)) : null;

    /// <summary>Hashes the names and the content of all files in some volumes, but not where their sources are.</summary>
    public static string Hash(IEnumerable<ServiceVolume> volumes)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (ServiceVolume volume in volumes)
        {
            hash.AppendData(Encoding.UTF8.GetBytes($"{volume.Target}\0{volume.IsReadOnly}\0"));
            foreach ((string path, string real, RealFiles.Status status) in volume.Source is null ? [] : VolumeContent.Of(volume.Source))
            {
                string? link = status.Type == NodeStatus.Link ? new FileInfo(real).LinkTarget : null;
                byte[] content = status is { Type: NodeStatus.Regular, Length: > 0 } ? File.ReadAllBytes(real) : [];
                hash.AppendData(Encoding.UTF8.GetBytes($"{path}\0{status.Type | status.Permissions}\0{link}\0{content.Length}\0"));
                hash.AppendData(content);
            }
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    /// <summary>Returns the volumes of a service, with this one in place of any other at its target.</summary>
    public static ServiceVolume[] Mount(IEnumerable<ServiceVolume> volumes, ServiceVolume added) =>
        [.. volumes.Where(volume => Normalize(volume.Target) != Normalize(added.Target)), added];

    public static string Normalize(string path, string? folder = null) =>
        Path.TrimEndingDirectorySeparator(Path.GetFullPath(path, folder ?? "/"));
}
