namespace SimGraph.Hosting.Model.Servers;

/// <summary>The packages that provide a server, as arguments of each package manager.</summary>
internal sealed record ServerPackages(string Apt, string Dnf, string? Conda)
{
    /// <summary>Returns an instruction with a command for this system, and one that needs no privileges.</summary>
    /// <param name="image">An image that has a preset.</param>
    public static string HowToInstall(string image)
    {
        PresetImage wanted = PresetImage.Parse(image)!;
        ServerPackages packages = wanted.Preset.PackagesOf(wanted);
        string environment = $"simgraph-{Path.GetFileName(wanted.Repository)}{wanted.FeatureVersion}";
        string conda = $"micromamba create -n {environment} --override-channels -c conda-forge {packages.Conda}";
        string? condition = wanted.Version is [] ? null : " if it offers that version";
        string? withoutRoot = packages.Conda is null ? null : $", or without root `{conda}`";
        return $"{packages.ForThisSystem()}{condition}{withoutRoot}";
    }

    /// <summary>Returns the conda package with the version of the image, if its tag has one.</summary>
    public static string Pin(string package, PresetImage image) => image.Version is [] ? package : $"{package}={image.FeatureVersion}";

    private string ForThisSystem()
    {
        string? sudo = Environment.IsPrivilegedProcess ? null : "sudo ";
        if (File.Exists("/usr/bin/apt-get"))
        {
            return $"run `{sudo}apt-get install {Apt}`";
        }

        return File.Exists("/usr/bin/dnf") ? $"run `{sudo}dnf install {Dnf}`" : "use your package manager";
    }
}
