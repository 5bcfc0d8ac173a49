using System.Collections.Immutable;
using SimGraph.Hosting.Driver.Images;
using SimGraph.Hosting.Driver.Systems.Compose.Documents;
using SimGraph.Hosting.Driver.Systems.Compose.Syntax;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Driver.Systems.Compose.Images;

/// <summary>Finds the container images of services, and applies the keys of a service to its image.</summary>
/// <param name="finder">Finds images.</param>
/// <param name="input">Receives notes.</param>
internal sealed class ServiceImages(ImageFinder finder, ComposeInput input)
{
    private const string ArchiveKey = "archive";

    public static ComposeNode? ArchiveOf(ComposeNode service) => service[ComposeKeys.Extension]?[ArchiveKey];

    /// <summary>Removes the archive if this key of a service has one.</summary>
    public static ComposeNode WithoutArchive(ComposeNode key) =>
        key.Key == ComposeKeys.Extension ? key.WithEntries(key.AsMapping().Where(static inner => inner.Key != ArchiveKey)) : key;

    /// <param name="service">The service.</param>
    /// <param name="image">Its image.</param>
    /// <param name="environment">The variables of both.</param>
    public static ServiceProgram Read(ComposeNode service, ImageSettings image, ImmutableSortedDictionary<string, string> environment)
    {
        string name = service["image"]?.AsText() ?? Path.GetFileName(image.Archive!);
        if (image.ProgramOf(name, service["entrypoint"]?.AsTexts(), service["command"]?.AsTexts(), service["user"]?.AsText())
            is not { } program)
        {
            return ServiceProgram.Refuse(service, service, "has no command");
        }

        program = program with { Root = program.Root! with { ForbidsDownload = ForbidsDownload(service) } };
        return new ServiceProgram(program with { Environment = environment.Remove("PWD") })
        {
            Settings = image,
            Volumes = image.Volumes,
            WorkingFolder = (service.Line with { Folder = image.WorkingFolder }).FullPathOf(service["working_dir"]?.AsText() ?? "."),
        };
    }

    /// <summary>Looks in the service's own archive, or else in the folders of archives.</summary>
    public ImageSettings? FindStored(ComposeNode service)
    {
        ComposeNode place = ArchiveOf(service) ?? service["image"]!;
        (string? archive, string name) = (ArchiveOf(service)?.AsPath(), service["image"]?.AsText() ?? string.Empty);
        void Note(string text) => input.Note(place.Line, text);
        return At(place, () => archive is null ? finder.InFolders(name, Note) : finder.InArchive(archive, name, Note));
    }

    /// <summary>Asks the container tools, and adds their errors to a list.</summary>
    public ImageSettings? Obtain(ComposeNode service, bool mayDownload, List<string> failures)
    {
        ComposeNode image = service["image"]!;
        return At(image, () => finder.FromTool(image.AsText(), mayDownload && !ForbidsDownload(service), failures));
    }

    private static bool ForbidsDownload(ComposeNode service) => service["pull_policy"]?.Text == "never";

    private static ImageSettings? At(ComposeNode place, Func<ImageSettings?> find)
    {
        try
        {
            return find();
        }
        catch (UsageException failure)
        {
            throw place.Error(failure.Message);
        }
    }
}
