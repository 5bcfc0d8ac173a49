using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting.Patching;

/// <summary>Lets the .NET SDK download crossgen2 from the NuGet sources that are configured for the current folder.</summary>
internal static class CompilerDownload
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    /// <summary>A machine without a NuGet source must not wait for one at each start.</summary>
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromDays(1);

    /// <summary>Returns whether the package is now in the folder <paramref name="packages"/>.</summary>
    public static bool Try(string version, string packages, string cache, Action<string> progress, CancellationToken cancellation)
    {
        string failure = Path.Join(cache, $"no-crossgen2-{version}");
        if (File.GetLastWriteTimeUtc(failure) > DateTime.UtcNow - PauseAfterFailure)
        {
            return false;
        }

        progress($"Downloading {ReadyToRunCompiler.Package} {version} with NuGet; it makes hosted programs start faster.");
        if (Restore(version, packages, cancellation) is not { } error)
        {
            return true;
        }

        progress($"The download failed, so programs start more slowly: {error}");
        progress($"It is tried again after a day, or when {failure} is deleted.");
        CacheFiles.Try(() =>
        {
            Directory.CreateDirectory(cache);
            File.WriteAllText(failure, error);
        });
        return false;
    }

    /// <summary>Returns an error message, or null on success.</summary>
    private static string? Restore(string version, string packages, CancellationToken cancellation)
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
                  <ItemGroup><PackageDownload Include="{ReadyToRunCompiler.Package}" Version="[{version}]" /></ItemGroup>
                </Project>
                """);
            string[] arguments =
            [
                "restore", "--packages", packages, "--disable-build-servers", "-p:NuGetAudit=false",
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
