using SimGraph.Hosting.Driver.Images;
using SimGraph.Hosting.Driver.Systems.Compose.Images;
using SimGraph.Hosting.Driver.Systems.Compose.Syntax;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Model.Syntax;

namespace SimGraph.Hosting.Driver.Systems.Compose;

/// <summary>Proposes a value of <c>replace</c> for a service that cannot be simulated.</summary>
/// <param name="programs">Tries each proposal.</param>
/// <param name="start">The start of the first file, to whose folder the paths of an override file refer.</param>
internal sealed class ReplacementProposals(ProgramReader programs, SourceLine start)
{
    private string[] Projects => field ??= FindProjects();

    /// <summary>Returns the key <c>build</c> or <c>image</c>, or null if nothing here can take the place of the service.</summary>
    public ComposeNode? Find(ComposeNode service)
    {
        var place = new ComposeNode(start, service.Key);
        string? image = programs.ImageOf(service);
        IEnumerable<ComposeNode> builds = BuildsOf(service, image)
            .Select(path => place.Entry("build", Path.GetRelativePath(start.Folder, path)));
        return builds.Concat(ImagesLike(image).Select(name => place.Entry("image", name)))
            .FirstOrDefault(key => Works(service, place.WithEntries(key)));
    }

    /// <summary>Ends with the publisher and the repository, either of which may be empty.</summary>
    private static string[] NamesOf(string image) => $"/{ImageName.Parse(image)?.Repository}".Split('/');

    private static string[] ImagesLike(string? image) => image is null ? [] : NamesOf(image)[^1] switch
    {
        "postgres" or "postgresql" or "pgvector" or "postgis" or "timescaledb" or "timescaledb-ha" => [image, "postgres"],
        "redis" or "redis-stack" or "redis-stack-server" or "valkey" => [image, "redis"],
        "mysql" or "mysql-server" or "mariadb" => [image, "mariadb"],
        "mongo" or "mongodb" or "mongodb-community-server" => [image, "mongo"],
        "rabbitmq" => [image, "rabbitmq"],
        "nats" => [image, "nats"],
        _ => [],
    };

    private static string[] WordsOf(string name) => name.ToUpperInvariant().Split(['.', '-', '_'], StringSplitOptions.RemoveEmptyEntries);

    private static bool AreAlike(string one, string other) =>
        string.Concat(WordsOf(one)) == string.Concat(WordsOf(other)) || WordsOf(one).ToHashSet().SetEquals(WordsOf(other));

    // The image shop/orders-api may come from Shop.Api.Orders or OrdersApi. Its Dockerfile has variables that the project alone lacks.
    private string[] BuildsOf(ComposeNode service, string? image)
    {
        if (image is null || service["build"] is not null || ImagesLike(image).Length > 0)
        {
            return [];
        }

        string[] path = NamesOf(image);
        string[] names = [$"{path[^2]}.{path[^1]}", path[^1], $"{path[^2]}.{service.Key}", service.Key];
        string? project = names.Select(ProjectsNamed).FirstOrDefault(static found => found.Length == 1)?[0];
        return project is null ? [] : [Path.GetDirectoryName(project)!, project];
    }

    private string[] ProjectsNamed(string name) => Array.FindAll(Projects, project =>
        AreAlike(name, Path.GetFileNameWithoutExtension(project)) || AreAlike(name, Path.GetFileName(Path.GetDirectoryName(project)!)));

    private string[] FindProjects()
    {
        string? root = start.Folder;
        while (root is not null && !Path.Exists(Path.Join(root, ".git")))
        {
            root = Path.GetDirectoryName(root);
        }

        try
        {
            return new BuildContext(root ?? start.Folder, new ComposeInput(), start).FindRunnableProjects();
        }
        catch (UsageException)
        {
            // The repository is too large to search.
            return [];
        }
    }

    private bool Works(ComposeNode service, ComposeNode replacement)
    {
        try
        {
            ServiceProgram result = programs.Read(programs.WithProgram(service, replacement), mayDownload: false);
            if (result is not { Program: { } program, Image: var image })
            {
                return false;
            }

            var replaced = new HostedService(service.Key, program) { Image = image };
            Preset.OfServer(replaced)?.Check(new HostedSystem([replaced], replaced.Name), replaced);
            return true;
        }
        catch (UsageException)
        {
            return false;
        }
    }
}
