using System.Security.Cryptography;
using System.Text;
using System.Text.Encodings.Web;

namespace Fundamentals.Charts;

/// <summary>Writes a figure as a fragment of a page.</summary>
internal static class FigureHtml
{
    // Tries the page's Jupyter server, where a kernel may have brought plotly.js along, and then the CDN. The script runs
    // as a function in which require.js cannot be seen, which Jupyter Notebook 6 has: else it would register there, and not
    // become window.Plotly.
    private static readonly string Load = $$"""
          async function kernels() {
            const config = document.getElementById('jupyter-config-data');
            const server = config ? JSON.parse(config.textContent).baseUrl : decodeURIComponent(document.body.dataset.baseUrl || '');
            if (!server) return [];
            const { kernelspecs } = await (await fetch(server + 'api/kernelspecs')).json();
            return Object.values(kernelspecs)
              .filter(({ spec }) => spec.metadata && spec.metadata['{{PlotlyJs.KernelspecKey}}'])
              .map(({ name, spec }) => server + 'kernelspecs/' + name + '/' + spec.metadata['{{PlotlyJs.KernelspecKey}}']);
          }
          async function load() {
            for (const address of [...await kernels().catch(() => []), '{{PlotlyJs.CdnAddress}}']) {
              const source = await fetch(address).then(answer => answer.ok ? answer.text() : '').catch(() => '');
              const script = document.createElement('script');
              script.text = '(function (define, module, exports) {' + source + '\n})();';
              document.head.appendChild(script);
              if (window.Plotly) return;
            }
            throw new Error('plotly.js could not be loaded.');
          }
        """;

    /// <summary>
    /// The fragment is the figure in words until it is drawn, and says why where it cannot be. It draws with the plotly.js
    /// that the page has, else with the one that the first chart of the page loads for all. It finds its place by a hash of
    /// the figure: the same figure gives the same fragment, and one that is on a page twice is drawn twice.
    /// </summary>
    public static string Of(string json, string altText)
    {
        var id = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(json)).AsSpan(0, 8));

        // JupyterLab takes cells that are out of sight out of the page, where a chart has no width, and is drawn once
        // it has one.
        return $$"""
            <div data-figure="{{id}}" style="max-width:960px"><p>{{HtmlEncoder.Default.Encode(altText)}}</p><p><em>The chart cannot be shown because scripts are disabled. In Jupyter, trust the notebook or run the cell again.</em></p></div>
            <script>
            (function () {
              const figure = {{json}};
              const places = document.querySelectorAll('[data-figure="{{id}}"]:not([data-taken])');
              places.forEach(place => place.setAttribute('data-taken', ''));
              const say = text => places.forEach(place => { place.querySelector('em').textContent = text; });
              const drawIn = place => {
                place.textContent = '';
                place.setAttribute('role', 'img');
                place.setAttribute('aria-label', figure.layout.meta.alt);
                window.Plotly.newPlot(place, JSON.parse(JSON.stringify(figure)));
              };
              const draw = () => places.forEach(place => place.clientWidth ? drawIn(place) : new ResizeObserver((_, observer) => {
                if (!place.clientWidth) return;
                observer.disconnect();
                drawIn(place);
              }).observe(place));
            {{Load}}
              if (window.Plotly) { draw(); return; }
              say('Loading the chart.');
              window.plotlyLoaded = window.plotlyLoaded || load().finally(() => { delete window.plotlyLoaded; });
              window.plotlyLoaded.then(draw, () => say('The chart cannot be shown because plotly.js could not be loaded from {{PlotlyJs.CdnAddress}}. In Jupyter, reinstall the C# kernel to get a local copy.'));
            })();
            </script>
            """.ReplaceLineEndings("\n");
    }
}
