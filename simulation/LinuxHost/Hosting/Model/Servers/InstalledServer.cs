namespace SimGraph.Hosting.Model.Servers;

/// <summary>The server of a preset, as it is installed on this machine.</summary>
/// <param name="Preset">Its preset.</param>
/// <param name="Path">The full path of its program.</param>
/// <param name="Version">The version that the program reports.</param>
internal sealed record InstalledServer(Preset Preset, string Path, Version Version)
{
    /// <summary>The product that the program reports.</summary>
    public string Title { get; init; } = Preset.Title;

    /// <summary>Whether it is another product under the program's name, whose version numbers mean something else.</summary>
    public bool IsFork => Title != Preset.Title;

    /// <summary>Such as <c>PostgreSQL 15.4</c>.</summary>
    public string Name => $"{Title} {Version}";

    /// <summary>The folder of the server's tools.</summary>
    public string Folder => System.IO.Path.GetDirectoryName(Path)!;

    /// <summary>Returns the choice of a <see cref="ServerSearch"/>.</summary>
    public static InstalledServer? Find(string image, Func<string, string?> variables) => new ServerSearch(image, variables).Server;

    /// <summary>Returns the server that a service runs, or whose tools it runs.</summary>
    /// <exception cref="UsageException">It is not installed, or cannot start.</exception>
    public static InstalledServer Of(HostedService service)
    {
        string image = service.Image!;
        string path = System.IO.Path.Join(System.IO.Path.GetDirectoryName(service.Program.Path), Preset.Of(image)!.Program);
        var own = new ServerSearch(image, [path]);
        if (path == service.Program.Path && File.Exists(path))
        {
            return own.Require(PrefixOfProblem(service.Name, image));
        }

        return own.Server is { } server && Preset.MajorOf(image) is not null && server.Fits(image) ? server : Require(service.Name, image);
    }

    /// <exception cref="UsageException">The server is not installed, or cannot start.</exception>
    public static InstalledServer Require(string service, string image) =>
        new ServerSearch(image, Environment.GetEnvironmentVariable).Require(PrefixOfProblem(service, image));

    /// <summary>Whether this is the image's product, in the version of the tag if that has one.</summary>
    public bool Fits(string image)
    {
        string wanted = PresetImage.Parse(image)!.FeatureVersion;
        return !IsFork && (wanted is [] || $"{Version}.".StartsWith($"{wanted}.", StringComparison.Ordinal));
    }

    /// <summary>Says which server stands in for an image.</summary>
    public string Describe(string image) => PresetImage.Parse(image)!.FeatureVersion is [_, ..] wanted && !Fits(image)
        ? $"{Name} ({Path}), because version {wanted} of {image} is not installed"
        : $"{Name} ({Path}) for {image}";

    /// <summary>Returns how this server differs from the image of a service that starts it.</summary>
    public IEnumerable<ServerDifference> DifferencesFrom(HostedService service, bool isLocal = false)
    {
        string image = service.Image!;
        PresetImage wanted = PresetImage.Parse(image)!;
        if (isLocal)
        {
            // Nothing names the version that the tests expect, so only an error hints at another one.
            yield return new($"the server on localhost is {Name}", "name your version with --compose", Preset.UnknownFeature)
            {
                ChangesAnswers = false,
            };
            yield return ServerDifference.OfLocalServer;
        }
        else if (IsFork || wanted.FeatureVersion != Version.ToString(Preset.FeatureNumbers))
        {
            string remedy = $"install that version, or {ServerDifference.UseImage}";
            yield return new($"{Name} stands in for {image}", remedy, Preset.UnknownFeature);
        }

        if (wanted.MayBeMirror)
        {
            yield return new(DescribeMirror(image), ServerDifference.UseImage, Preset.UnknownFeature);
        }

        if (System.IO.Path.GetFileName(service.Program.Path) != Preset.Program)
        {
            string text = $"the script of {image} runs with the programs of this machine, and not as root";
            yield return new(text, ServerDifference.UseImage, EntryScript.Errors) { ChangesAnswers = false };
        }

        foreach (ServerDifference own in Preset.DifferencesOf(this, service))
        {
            yield return own;
        }
    }

    public static string DescribeMirror(string image) =>
        $"{image} is taken for a mirror of the official image {PresetImage.Parse(image)!.Repository}";

    private static string PrefixOfProblem(string service, string image) => $"'{service}' is the image {image}, but ";
}
