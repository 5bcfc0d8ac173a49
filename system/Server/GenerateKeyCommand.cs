using System.CommandLine;
using SimGraph.ZeroMq;

namespace SimGraph.Server;

/// <summary>Creates a key pair for a publishing node or a read replica.</summary>
internal sealed class GenerateKeyCommand : Command
{
    private readonly Option<string> _file = new("--file")
    {
        Description = "New file for the secret key. The public key is written to the same name with .pub appended.",
        Required = true,
    };

    public GenerateKeyCommand()
        : base("generate-key", "Create a CURVE key pair, which protects --publish and read replicas.")
    {
        Options.Add(_file);
        SetAction((parsed, cancellationToken) => JobProcess.RunAsync(
            (_, _) =>
            {
                string file = parsed.GetValue(_file)!;
                Console.WriteLine($"secret key in {file}, public key in {CurveKeyFile.Generate(file)}");
                return Task.CompletedTask;
            },
            cancellationToken));
    }
}
