// A run waits for the answer without taking a step, and the answer depends only on the request and its image. So a recording needs no
// list of containers, and replays with an empty cache.

using System.Text;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Servers;

namespace SimGraph.Hosting.Suites.Driver.Scenarios;

/// <summary>Turns the containers that tests start into services. Thread-safe.</summary>
internal sealed class ContainerServices(RequestedImages images, PresetServices presets)
{
    private const int KnownMax = 16;

    private readonly Lock _gate = new();
    private readonly OrderedDictionary<string, PreparedContainer> _known = new(StringComparer.Ordinal);

    public PreparedContainer Prepare(ContainerRequest request, RunLauncher launcher, CancellationToken cancellation)
    {
        string key = ContentCache.KeyOf(Encoding.UTF8.GetBytes(RecordCodec.Encode(request)));
        lock (_gate)
        {
            if (_known.Remove(key, out PreparedContainer? known) && !HasLostData(known))
            {
                return _known[key] = known;
            }

            if (_known.Count == KnownMax)
            {
                ForgetOldest();
            }

            try
            {
                return _known[key] = new PreparedContainer(Create(request, launcher, cancellation), Problem: null);
            }
            catch (Exception failure) when (failure is UsageException or IOException or UnauthorizedAccessException)
            {
                bool isBroken = failure is BrokenServerException;
                return _known[key] = new PreparedContainer(Service: null, failure.Message) { IsBroken = isBroken };
            }
        }
    }

    private static bool HasLostData(PreparedContainer known) =>
        !EntriesOf(known.Service).Append(known.Service?.LocaleFolder).OfType<string>().All(Path.Exists);

    private static IEnumerable<string> EntriesOf(HostedService? service) => service is null ? []
        : service.Volumes.Select(static volume => Path.GetDirectoryName(volume.Source)).Append(service.FirstBoot?.Folder).OfType<string>();

    // The real name is a number, because the path comes from a test.
    private static ServiceVolume Store(ContainerFile file, string real)
    {
        File.WriteAllBytes(real, Convert.FromBase64String(file.Base64));
        if (OperatingSystem.IsLinux())
        {
            File.SetUnixFileMode(
                real, UnixFileMode.UserRead | UnixFileMode.UserWrite | ((UnixFileMode)file.Mode & UnixFileMode.UserExecute));
        }

        return new ServiceVolume(file.Path, real);
    }

    // With a random password or name, each seed has another data folder, so the cache must be able to remove them.
    private void ForgetOldest()
    {
        foreach (string entry in EntriesOf(_known.GetAt(0).Value.Service))
        {
            CachedFolder.Release(entry);
        }

        _known.RemoveAt(0);
    }

    private HostedService Create(ContainerRequest request, RunLauncher launcher, CancellationToken cancellation)
    {
        MachineCheck.RequireNative();
        using var folder = ScratchFolder.Create();
        ServiceVolume[] files = [.. request.Files.Select((file, index) => Store(file, Path.Join(folder.FullName, $"{index}")))];
        HostedService service = images.Describe(request, cancellation);
        if (request.LocalPort is { } port)
        {
            presets.AnnounceLocal(service, port);
        }

        service = service with { Volumes = [.. service.Volumes, .. files] };
        var system = new HostedSystem([service], service.Name);
        SystemValidation.Check(system);
        service = presets.Prepare(new HostedPlan { System = system }, launcher, cancellation).System.Services[0];
        service = service with { FirstBoot = presets.BootContainer(service, launcher, cancellation) };
        bool IsTemporary(ServiceVolume volume) => volume.Source?.StartsWith(folder.FullName, StringComparison.Ordinal) == true;
        return service with { Volumes = [.. service.Volumes.Where(volume => !IsTemporary(volume))] };
    }
}
