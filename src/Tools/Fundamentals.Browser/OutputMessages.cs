using System.Diagnostics;
using System.Text;
using Fundamentals.Notebooks.Controls;
using Fundamentals.Notebooks.Display;
using Fundamentals.Notebooks.Markup;

namespace Fundamentals.Browser;

/// <summary>Sends what cells put out to the page, as the HTML that the pages of the book have.</summary>
/// <param name="name">What the ids begin with.</param>
internal sealed class OutputMessages(string name)
{
    // A text that grows is sent anew as a whole: at once while it is short, and then not for every line.
    private const int ShortText = 4_000;
    private static readonly TimeSpan BetweenLongTexts = TimeSpan.FromMilliseconds(200);

    // The policy of the page lets none of its scripts run.
    private readonly OutputHtml _html = new(static html => html, prefix: $"{name}-chart");
    private readonly StringBuilder _text = new();
    private StreamName _stream;
    private int _run;
    private int _texts;
    private int _sent;
    private long _sentAt;

    /// <summary>Sends one output.</summary>
    /// <param name="run">The run that it is of.</param>
    /// <param name="output">The output.</param>
    public void Send(int run, CellOutput output)
    {
        if (output is StreamOutput text)
        {
            Append(run, text);
            return;
        }

        if (output is DisplayOutput { IsUpdate: true } update)
        {
            // An update adds nothing below the text, so the text can go on.
            SendText();
            Engine.Update($"{name}-{update.DisplayId}", _html.Render(output));
            return;
        }

        EndText();
        if (output is DisplayOutput { DisplayId: { } control } shown && ControlBundle.StateOf(shown.Data) is not null)
            Engine.Controls(control);
        if (output is ClearOutput)
            Engine.Clear();
        else
            Engine.Output(run, _html.Render(output), output is DisplayOutput { DisplayId: { } id } ? $"{name}-{id}" : null);
    }

    /// <summary>Renders a value without sending it.</summary>
    public string Render(MimeBundle value) => _html.Render(new DisplayOutput(value));

    /// <summary>Sends what is left of a text. What is written from now on is another one.</summary>
    public void EndText()
    {
        SendText();
        _text.Clear();
        _sent = 0;
    }

    private void Append(int run, StreamOutput output)
    {
        if (_text.Length == 0 || _stream != output.Name)
        {
            EndText();
            (_run, _stream) = (run, output.Name);
            _texts++;
        }

        _text.Append(output.Text);
        if (_text.Length < ShortText || Stopwatch.GetElapsedTime(_sentAt) > BetweenLongTexts)
            SendText();
    }

    private void SendText()
    {
        if (_text.Length == _sent)
            return;
        var (id, html) = ($"{name}-text-{_texts}", _html.Render(new StreamOutput(_stream, _text.ToString())));
        if (_sent == 0)
            Engine.Output(_run, html, id);
        else
            Engine.Update(id, html);
        (_sent, _sentAt) = (_text.Length, Stopwatch.GetTimestamp());
    }
}
