using SimGraph.Hosting.Requests.HttpFiles;
using SimGraph.Hosting.Requests.Routes;

namespace SimGraph.Hosting.Requests.Generation;

/// <summary>Sends a step after exactly the steps that it needs. It restores the rows only if other steps have changed them.</summary>
internal sealed class SequenceRunner(IWebApplication application, string? environment)
{
    // Stands for trials, or for a refused step that has changed something. No sequence has this text, so the next one restores the rows.
    private const string UnknownChange = "unknown";

    // The start of the application may use up a short limit. These few steps cost less than that, and give the trials something to try.
    private const int AttemptsMin = 10;

    private readonly Dictionary<string, (Exchange[] Before, List<Exchange> Own)> _results = [];
    private readonly List<(string Text, List<Exchange> Exchanges)> _sent = [];
    private HttpPlayer _player = new(application, environment);

    /// <summary>The number of steps that have been tried, without those whose result was known.</summary>
    public int Attempts { get; private set; }

    /// <summary>The route or the user's file whose request is under way; null between requests.</summary>
    public string? Current { get; private set; }

    /// <summary>Once this returns true, no further step is sent.</summary>
    public Func<bool> IsOutOfTime { get; init; } = static () => false;

    /// <summary>Whether a step has not been sent for that reason.</summary>
    public bool IsCutShort { get; private set; }

    /// <summary>Whether <see cref="Pause"/> has been called.</summary>
    public bool IsPaused { get; private set; }

    public static string TextOf(RequestStep step) => string.Concat(step.Sequence().Select(StepText.Of));

    /// <summary>Sends no further step.</summary>
    public void Pause() => IsPaused = true;

    /// <summary>Returns false after a pause, and once the time is up.</summary>
    public bool MayContinue()
    {
        IsCutShort = IsCutShort || (!IsPaused && Attempts >= AttemptsMin && IsOutOfTime());
        return !IsCutShort && !IsPaused;
    }

    /// <summary>Returns the exchanges of the step itself; none if a step before it has been refused, or if the time is up.</summary>
    public List<Exchange> Run(RequestStep step)
    {
        string key = TextOf(step);
        if (!_results.ContainsKey(key) && MayContinue())
        {
            Attempts++;
            _results[key] = Send(step.Sequence());
        }

        return _results.GetValueOrDefault(key).Own ?? [];
    }

    /// <summary>Returns the exchanges of the whole sequence of a step that has run.</summary>
    public Exchange[] ExchangesOf(RequestStep step)
    {
        (Exchange[] before, List<Exchange> own) = _results[TextOf(step)];
        return [.. before, .. own];
    }

    /// <summary>Sends the beginning of a sequence again, and returns the next requests unsent; none if that fails.</summary>
    /// <param name="step">A step that has run.</param>
    /// <param name="sentCount">The number of requests to send.</param>
    /// <param name="unsentCount">The number of requests to return.</param>
    public HttpMessage[] SendUpTo(RequestStep step, int sentCount, int unsentCount)
    {
        // A file of the user is one step with several requests. It comes first, so the position is counted from the end.
        RequestStep[] sequence = step.Sequence();
        int position = sequence.Length - (ExchangesOf(step).Length - sentCount);
        if (position < 0 || sequence[position].Route is null)
        {
            return [];
        }

        Restart();
        bool isPrepared = position == 0 || Send(sequence[..position]).Own.Exists(static one => one.IsSuccess);
        _sent.Add((UnknownChange, []));
        IEnumerable<string> texts = sequence.Skip(position).Take(unsentCount).Select(static one => StepText.Host + StepText.Of(one));
        HttpMessage[] next = [.. texts.Select(_player.Compose).OfType<HttpMessage>()];
        return isPrepared && next.Length == unsentCount ? next : [];
    }

    private void Restart()
    {
        application.Reset();
        _sent.Clear();
        _player = new HttpPlayer(application, environment);
    }

    private (Exchange[] Before, List<Exchange> Own) Send(RequestStep[] sequence)
    {
        string[] texts = Array.ConvertAll(sequence, StepText.Of);
        if (_sent.Count >= texts.Length || !_sent.Select(static one => one.Text).SequenceEqual(texts.Take(_sent.Count)))
        {
            Restart();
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
                _sent.Add((texts[index], sent));
                continue;
            }

            Exchange[] before = [.. _sent.SelectMany(static one => one.Exchanges)];
            if (sent.Exists(static one => one.Rows is not [] || one.Response.Cookies.Any()))
            {
                _sent.Add((isRefused ? UnknownChange : texts[index], sent));
            }

            return (before, isLast ? sent : []);
        }

        return ([], []);
    }
}
