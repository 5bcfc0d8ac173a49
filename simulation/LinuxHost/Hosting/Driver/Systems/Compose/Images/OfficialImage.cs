using System.Collections.Immutable;
using SimGraph.Hosting.Driver.Systems.Compose.Syntax;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Model.Syntax;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Driver.Systems.Compose.Images;

/// <summary>Reads a service whose image has a <see cref="Preset"/>.</summary>
internal static class OfficialImage
{
    /// <param name="service">A service with such an image.</param>
    /// <param name="environment">The variables that the service sets.</param>
    /// <param name="variables">The variables of the project, which say where programs are installed.</param>
    public static ServiceProgram Read(ComposeNode service, ImmutableSortedDictionary<string, string> environment, Interpolation variables)
    {
        ComposeNode place = service["image"]!;
        string image = place.AsText();
        var search = new ServerSearch(image, name => variables[name]);
        if (search.Server is not { } server)
        {
            return ServiceProgram.Refuse(service, place, $"is the image {image}, but {search.Problem}");
        }

        string[] words = [.. service["entrypoint"]?.AsTexts() ?? [], .. service["command"]?.AsTexts() ?? []];
        string folder = (service.Line with { Folder = server.Preset.WorkingFolder }).FullPathOf(service["working_dir"]?.AsText() ?? ".");
        ComposeNode[] mounts = [.. service["volumes"]?.AsMapping() ?? [], .. service["configs"]?.AsMapping() ?? []];
        bool IsMounted(string path) =>
            mounts.Any(mount => MachineFiles.IsWithin((service.Line with { Folder = folder }).FullPathOf(path), mount.Key));
        if (ServerCommand.Find(server, words, IsMounted) is not { } program)
        {
            return ServiceProgram.Refuse(
                service, service["entrypoint"] ?? service["command"]!,
                $"runs {Spelling.Quote(string.Join(' ', words))}, which is neither {server.Preset.Title} nor another installed program");
        }

        return new ServiceProgram(program with { Environment = environment.Remove("PWD") })
        {
            Image = image,
            WorkingFolder = folder,
        };
    }
}
