using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting.Patching;

/// <summary>Lets the .NET SDK download a package from the NuGet sources that are configured for the current folder.</summary>
/// <param name="package">Its ID.</param>
/// <param name="version">Its exact version, or an MSBuild expression for it.</param>
internal sealed class PackageDownload(string package, string version)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    /// <summary>A machine without a NuGet source must not wait for one at each start.</summary>
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromDays(1);

    /// <summary>The user's package folder.</summary>
    public static string Folder => Path.GetFullPath(
        Environment.GetEnvironmentVariable("NUGET_PACKAGES") is [_, ..] configured ? configured
        : UserFolders.Packages);

    /// <summary>Names the download in messages, and in the file that records its failure.</summary>
    public required string Title { get; init; }

    /// <summary>Completes a message after "so that".</summary>
    public required string Purpose { get; init; }

    /// <summary>Returns whether the package is now in <see cref="Folder"/>.</summary>
    public bool Try(string cache, Action<string> progress, CancellationToken cancellation)
    {
        string failure = Path.Join(cache, $"no-{Title}");
        if (File.GetLastWriteTimeUtc(failure) > DateTime.UtcNow - PauseAfterFailure)
        {
            return false;
        }

        progress($"Downloading {Title} with NuGet, so that {Purpose}.");
        if (Restore(cancellation) is not { } error)
        {
            return true;
        }

        progress($"The download failed: {error}");
        progress($"It is tried again after a day, or when {failure} is deleted.");
        CacheFiles.Try(() =>
        {
            Directory.CreateDirectory(cache);
            File.WriteAllText(failure, error);
        });
        return false;
    }

    /// <summary>Returns an error message, or null on success.</summary>
    private string? Restore(CancellationToken cancellation)
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("simgraph-download-");
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(Timeout);
        try
        {
            File.WriteAllText(
                Path.Join(folder.FullName, "download.csproj"),
                $"""
                <Project Sdk="Microsoft.NET.Sdk">
                  <PropertyGroup><TargetFramework>net$(BundledNETCoreAppTargetFrameworkVersion)</TargetFramework></PropertyGroup>
                  <ItemGroup><PackageDownload Include="{package}" Version="[{version}]" /></ItemGroup>
                </Project>
                """);
            string[] arguments =
            [
                "restore", "--packages", Folder, "--disable-build-servers", "-p:NuGetAudit=false",
                $"-p:RestoreRootConfigDirectory=\"{Environment.CurrentDirectory}\"",
            ];
            (int code, string output, string error) = ToolProcess.Run(ToolProcess.Dotnet, arguments, folder.FullName, limit.Token);
            return code == 0 ? null : ToolProcess.ErrorsIn($"{output}\n{error}").FirstOrDefault() ?? $"exit code {code}";
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return $"it took more than {Timeout.TotalMinutes} minutes";
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
