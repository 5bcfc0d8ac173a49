using System.CommandLine;

namespace SimGraph.Soak.Commands.Arguments;

/// <summary>The option <c>--env-file</c> of all commands that read Compose files.</summary>
internal sealed class EnvFileArgument
{
    public Option<string[]> Option { get; } = new("--env-file")
    {
        Description = "Take the variables of the Compose files from this file, and not from .env. Repeat it for more.",
        HelpName = "FILE",
    };

    /// <exception cref="UsageException">A file does not exist.</exception>
    public string[] FilesOf(ParseResult parsed)
    {
        string[] files = parsed.GetValue(Option) ?? [];
        return Array.Find(files, static file => !File.Exists(file)) is { } missing
            ? throw new UsageException($"{Option.Name}: there is no file '{missing}'") : files;
    }
}
