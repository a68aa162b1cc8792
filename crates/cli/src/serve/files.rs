//! Answers requests with the files of some folders, and with nothing outside them.

use super::opened::{self, Opened};
use oxhttp::model::header::{
    ACCEPT_ENCODING, CACHE_CONTROL, CONTENT_ENCODING, CONTENT_TYPE, LOCATION, VARY, X_CONTENT_TYPE_OPTIONS,
};
use oxhttp::model::{Body, HeaderValue, Method, Request, Response, StatusCode};
use percent_encoding::{CONTROLS, percent_decode_str, utf8_percent_encode};
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

/// Each encoding with the ending of its copies, the smallest first.
const ENCODINGS: [(&str, &str); 2] = [("br", "br"), ("gzip", "gz")];
/// A larger file, such as a lecture's video, is sent piece by piece.
const LARGEST_IN_MEMORY: u64 = 32 << 20;

/// What is served.
pub struct Files {
    /// Whole paths without symbolic links. The first folder that has a file answers.
    pub folders: Vec<PathBuf>,
    /// The run of `netsplit open`.
    pub opened: Option<Opened>,
}

impl Files {
    pub fn answer(&self, request: &Request<Body>) -> Response<Body> {
        let mut response = self.find(request);
        // A teacher saves a file and reloads.
        response.headers_mut().insert(CACHE_CONTROL, HeaderValue::from_static("no-cache"));
        response.headers_mut().insert(X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
        if request.method() == Method::HEAD {
            *response.body_mut() = Body::empty();
        }
        response
    }

    fn find(&self, request: &Request<Body>) -> Response<Body> {
        // Any web site can point its own name at 127.0.0.1, and could then read these files.
        if !matches!(request.uri().host(), Some("127.0.0.1" | "localhost")) {
            return refusal(StatusCode::FORBIDDEN, "This server answers only as 127.0.0.1 and as localhost.");
        }
        if ![Method::GET, Method::HEAD].contains(request.method()) {
            return refusal(StatusCode::METHOD_NOT_ALLOWED, "This server only reads files.");
        }
        let written = request.uri().path().strip_prefix('/').unwrap_or_default();
        match &self.opened {
            Some(Opened { fragment, .. }) if written == opened::PATH => return redirect(&format!("/#{fragment}")),
            Some(Opened { file: Some((path, bytes)), .. }) if written == path => {
                return typed(&media_type(path), bytes.clone().into());
            }
            _ => {}
        }
        let mut name = percent_decode_str(written).decode_utf8_lossy().into_owned();
        if name.is_empty() || name.ends_with('/') {
            name += "index.html";
        }
        let found = self.folders.iter().find_map(|folder| Some((folder, inside(folder, &name)?)));
        match found {
            Some((_, path)) if path.is_dir() => redirect(&format!("/{written}/")),
            Some((folder, path)) if path.is_file() => {
                // Only a build writes copies that are sure to be of the file beside them.
                let is_built = Some(folder) == self.folders.first();
                let mut encodings = ENCODINGS.iter().filter(|(encoding, _)| is_built && accepts(request, encoding));
                let copy = encodings.find_map(|(it, ending)| Some((*it, inside(folder, &format!("{name}.{ending}"))?)));
                file(&name, copy.as_ref().map_or(&path, |(_, copy)| copy), copy.as_ref().map(|(it, _)| *it))
            }
            _ => refusal(StatusCode::NOT_FOUND, "There is no such file."),
        }
    }
}

/// The path of `name` in `folder`, if it exists, is not hidden, and no symbolic link leads out of the folder.
pub fn inside(folder: &Path, name: &str) -> Option<PathBuf> {
    // On Windows, a backslash or a colon could begin a path elsewhere.
    let is_plain = |part: &str| !part.is_empty() && !part.starts_with('.') && !part.contains(['\\', ':']);
    let parts: PathBuf = name.split('/').map(|part| is_plain(part).then_some(part)).collect::<Option<_>>()?;
    let path = folder.join(parts).canonicalize().ok()?;
    path.strip_prefix(folder).ok()?.iter().all(|part| part.to_str().is_some_and(is_plain)).then_some(path)
}

/// Whether `Accept-Encoding` names an encoding, and does not give it the weight 0.
fn accepts(request: &Request<Body>, encoding: &str) -> bool {
    let header = request.headers().get(ACCEPT_ENCODING).and_then(|value| value.to_str().ok()).unwrap_or_default();
    header.split(',').any(|item| {
        let (name, weight) = item.split_once(';').unwrap_or((item, ""));
        name.trim() == encoding && weight.trim().strip_prefix("q=").is_none_or(|weight| weight.parse() != Ok(0.0))
    })
}

fn file(name: &str, path: &Path, encoding: Option<&'static str>) -> Response<Body> {
    let read = || -> io::Result<Body> {
        let is_large = fs::metadata(path)?.len() > LARGEST_IN_MEMORY;
        Ok(if is_large { Body::from_read(File::open(path)?) } else { fs::read(path)?.into() })
    };
    let mut response = match read() {
        Ok(body) => typed(&media_type(name), body),
        Err(error) => return refusal(StatusCode::INTERNAL_SERVER_ERROR, &format!("The file cannot be read: {error}")),
    };
    response.headers_mut().insert(VARY, HeaderValue::from_static("accept-encoding"));
    if let Some(encoding) = encoding {
        response.headers_mut().insert(CONTENT_ENCODING, HeaderValue::from_static(encoding));
    }
    response
}

const TEXT: &str = "text/plain; charset=utf-8";

/// Unknown endings, such as that of scripts, are text, so that a browser shows them.
fn media_type(name: &str) -> String {
    let media_type = mime_guess::from_path(name).first_or_text_plain();
    if media_type.type_() == "text" { format!("{media_type}; charset=utf-8") } else { media_type.to_string() }
}

fn typed(media_type: &str, body: Body) -> Response<Body> {
    let mut response = Response::new(body);
    response.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_str(media_type).expect("media types are ASCII"));
    response
}

fn refusal(status: StatusCode, words: &str) -> Response<Body> {
    let mut response = typed(TEXT, format!("{words}\n").into());
    *response.status_mut() = status;
    response
}

fn redirect(address: &str) -> Response<Body> {
    let address = HeaderValue::try_from(utf8_percent_encode(address, CONTROLS).to_string());
    let mut response = refusal(StatusCode::FOUND, "It is at another address.");
    response.headers_mut().insert(LOCATION, address.expect("only printable ASCII is left"));
    response
}
