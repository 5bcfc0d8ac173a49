using SimGraph.Hosting.Requests.HttpFiles;
using SimGraph.Hosting.Requests.Routes;

namespace SimGraph.Hosting.Requests.Generation;

/// <summary>Sends a step after exactly the steps that it needs. It restores the rows only if other steps have changed them.</summary>
internal sealed class SequenceRunner(IWebApplication application, string? environment)
{
    // Stands for a refused step that has changed something. No sequence has this text, so the next one restores the rows.
    private const string RefusedChange = "refused";

    // The start of the application may use up a short limit. These few steps cost less than that, and give the trials something to try.
    private const int AttemptsMin = 10;

    private readonly Dictionary<string, List<Exchange>> _results = [];
    private readonly List<string> _sent = [];
    private HttpPlayer _player = new(application, environment);

    /// <summary>The number of steps that have been tried, without those whose result was known.</summary>
    public int Attempts { get; private set; }

    /// <summary>The route or the user's file whose request is under way; null between requests.</summary>
    public string? Current { get; private set; }

    /// <summary>Once this returns true, no further step is sent.</summary>
    public Func<bool> IsOutOfTime { get; init; } = static () => false;

    /// <summary>Whether a step has not been sent for that reason.</summary>
    public bool IsCutShort { get; private set; }

    public static string TextOf(RequestStep step) => string.Concat(step.Sequence().Select(StepText.Of));

    /// <summary>Returns the exchanges of the step itself; none if a step before it has been refused, or if the time is up.</summary>
    public List<Exchange> Run(RequestStep step)
    {
        RequestStep[] sequence = step.Sequence();
        string[] texts = Array.ConvertAll(sequence, StepText.Of);
        string key = string.Concat(texts);
        if (!_results.TryGetValue(key, out List<Exchange>? result))
        {
            IsCutShort = IsCutShort || (Attempts >= AttemptsMin && IsOutOfTime());
            if (IsCutShort)
            {
                return [];
            }

            Attempts++;
            _results[key] = result = Send(sequence, texts);
        }

        return result;
    }

    private List<Exchange> Send(RequestStep[] sequence, string[] texts)
    {
        if (_sent.Count >= texts.Length || !_sent.SequenceEqual(texts.Take(_sent.Count)))
        {
            application.Reset();
            _sent.Clear();
            _player = new HttpPlayer(application, environment);
        }

        // A file of the user may have done what a generated step does, such as a registration.
        bool toleratesRefusals = sequence[0].Route is null;
        for (int index = _sent.Count; index < texts.Length; index++)
        {
            Current = sequence[index].Route?.Route.ToString() ?? sequence[index].Name;
            List<Exchange> sent = _player.Play("generated", StepText.Host + texts[index]);
            Current = null;
            bool isLast = index == texts.Length - 1, isRefused = sent is not [{ IsSuccess: true }];
            if (!isLast && (toleratesRefusals || !isRefused))
            {
                _sent.Add(texts[index]);
                continue;
            }

            if (sent.Exists(static one => one.Rows is not [] || one.Response.Cookies.Any()))
            {
                _sent.Add(isRefused ? RefusedChange : texts[index]);
            }

            return isLast ? sent : [];
        }

        return [];
    }
}
