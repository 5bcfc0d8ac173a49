using SimGraph.Http.Access;
using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Http;

/// <summary>
/// A member's token file, which an operator keeps editing. The tokens in force must be those of the last valid content that two consecutive
/// reads returned. Every such content includes the clients' tokens.
/// </summary>
internal sealed class HttpTokenFile(Machine machine, string clients, Random random)
{
    private const int Invalid = -1;
    private const int HalfWritten = -2;

    // The content is represented by its number of guest tokens, or by one of the constants.
    private int _content;
    private int _lastRead;
    private int _inForce;
    private TokenFile? _file;

    public async Task<TokenFile> OpenAsync(IPlatform platform) =>
        _file = await TokenFile.OpenAsync(platform, "tokens", _ => Task.FromResult(_file is null ? clients : Read()), default);

    private string Read()
    {
        int expected = TextOf(_inForce).Count('\n');
        if (_file!.Current.Count != expected)
        {
            machine.World.Fail(
                ViolationClass.Safety, "http.tokens-differ", $"{machine.Name} has {_file.Current.Count} tokens instead of {expected}");
        }

        _content = random.Next(4) == 1 ? random.Next(Invalid, 3) : _content;
        int read = random.Next(10) switch
        {
            1 => throw new IOException("the file is being replaced"),
            2 when _lastRead != HalfWritten => HalfWritten,
            _ => _content,
        };
        _inForce = read == _lastRead && read != Invalid ? read : _inForce;
        _lastRead = read;
        return TextOf(read);
    }

    private string TextOf(int content) => content switch
    {
        Invalid => $"{clients}guest read",
        HalfWritten => clients[..clients.IndexOf('\n', StringComparison.Ordinal)],
        _ => clients + HttpTokens.FileOf(Enumerable.Range(1, content).Select(static guest => $"guest{guest}")),
    };
}
